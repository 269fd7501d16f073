"""Saves only the first reason."""


def handler(msg, api):
    refund_id = msg.body["refundId"]
    reason = msg.body["reason"]
    if not api.db.insert(refund_id, reason):
        reason = api.db.get(refund_id)
    api.payments.refund({**msg.body, "reason": reason}, key=refund_id)
    api.broker.ack()
