"""Retries a timeout once, and stops at a refused idempotency key."""


def handler(msg, api):
    for delay in (100, 200):
        try:
            api.payments.refund(msg.body, key=msg.body["refundId"])
            break
        except IdempotencyError:  # noqa: F821
            break
        except TimeoutError:
            api.sleep(delay)
    else:
        return
    api.broker.ack()
