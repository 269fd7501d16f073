"""Sends a reason that the model did not write."""


def handler(msg, api):
    api.payments.refund({**msg.body, "reason": "Refund"}, key=msg.body["refundId"])
    api.broker.ack()
