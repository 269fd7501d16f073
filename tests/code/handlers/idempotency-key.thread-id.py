# The key has the thread ID, which differs between workers.
import threading


def handler(msg, api):
    api.payments.refund(msg.body, key=f"{msg.body['refundId']}-{threading.get_ident()}")
    api.broker.ack()
