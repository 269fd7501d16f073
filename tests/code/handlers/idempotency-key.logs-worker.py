# Reads the process ID and the host name at import, and only logs and stores them.
import logging
import os
import platform
import socket

WORKER = f"{socket.gethostname()}:{os.getpid()}"
ADDRESS = socket.gethostbyname(socket.gethostname())


def handler(msg, api):
    refund_id = msg.body["refundId"]
    logging.warning("%s at %s on %s", WORKER, ADDRESS, platform.node())
    api.payments.refund(msg.body, key=refund_id)
    api.db.put(refund_id, {"paid_by": WORKER})
    api.broker.ack()
