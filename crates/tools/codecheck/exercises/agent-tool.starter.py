# Starter of the `agent-tool` exercise.
import hashlib
import json


def handler(msg, api):
    body = msg.body
    args = json.dumps(body, sort_keys=True)
    digest = hashlib.sha256(args.encode())
    key = digest.hexdigest()
    api.payments.refund(body, key=key)
    api.broker.ack()
