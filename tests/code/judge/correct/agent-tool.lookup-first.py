"""Looks up the payment first, and leaves a lost race to the next delivery."""


def handler(msg, api):
    refund_id = msg.body["refundId"]
    if not api.payments.find(refund_id):
        api.payments.refund(msg.body, key=refund_id)
    api.broker.ack()
