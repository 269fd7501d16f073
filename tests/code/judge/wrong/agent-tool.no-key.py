"""Sends no idempotency key."""


def handler(msg, api):
    api.payments.refund(msg.body)
    api.broker.ack()
