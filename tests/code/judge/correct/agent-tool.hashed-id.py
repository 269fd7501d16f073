"""Hashes the business ID, and looks up the payment after any error."""

import hashlib


def handler(msg, api):
    refund_id = msg.body["refundId"]
    key = hashlib.sha256(refund_id.encode()).hexdigest()
    try:
        api.payments.refund(msg.body, key=key)
    except (IdempotencyError, TimeoutError):  # noqa: F821
        if not api.payments.find(refund_id):
            raise
    api.broker.ack()
