"""Sends the right idempotency key with the new wording, which is refused on every retry."""


def handler(msg, api):
    api.payments.refund(msg.body, key=msg.body["refundId"])
    api.broker.ack()
