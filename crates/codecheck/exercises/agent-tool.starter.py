# Starter of the `agent-tool` exercise.
import hashlib
import json


def handler(msg, api):
    args = json.dumps(msg.body, sort_keys=True)
    key = hashlib.sha256(args.encode()).hexdigest()
    api.payments.refund(msg.body, key=key)
    api.broker.ack()
