# Has the process ID in its idempotency key.
import os


def handler(msg, api):
    api.payments.refund(msg.body, key=f"{os.getpid()}-{msg.body['refundId']}")
    api.broker.ack()
