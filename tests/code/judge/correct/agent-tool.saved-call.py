"""Saves the first call, and uses its ID as the idempotency key."""


def handler(msg, api):
    refund_id = msg.body["refundId"]
    api.db.insert(refund_id, {"key": msg.id, "args": msg.body})
    first = api.db.get(refund_id)
    api.payments.refund(first["args"], key=first["key"])
    api.broker.ack()
