"""Takes a refused idempotency key as proof of an earlier payment."""

from contextlib import suppress


def handler(msg, api):
    with suppress(IdempotencyError):  # noqa: F821
        api.payments.refund(msg.body, key=msg.body["refundId"])
    api.broker.ack()
