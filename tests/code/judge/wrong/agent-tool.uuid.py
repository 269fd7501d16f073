"""Makes a new idempotency key for each call."""


def handler(msg, api):
    api.payments.refund(msg.body, key=api.uuid())
    api.broker.ack()
