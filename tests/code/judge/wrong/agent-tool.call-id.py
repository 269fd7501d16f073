"""Uses the ID of the tool call, which changes on a retry."""


def handler(msg, api):
    api.payments.refund(msg.body, key=msg.id)
    api.broker.ack()
