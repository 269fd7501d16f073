import hashlib
import json

FIRST = {}


def handler(msg, api):
    first = FIRST.setdefault(msg.body["refundId"], msg.body)
    api.payments.refund(first, key=hashlib.sha256(json.dumps(first).encode()).hexdigest())
    api.broker.ack()
