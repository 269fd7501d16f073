"""Leaves out the reason."""


def handler(msg, api):
    refund_id = msg.body["refundId"]
    api.payments.refund({"refundId": refund_id, "amount": msg.body["amount"]}, key=refund_id)
    api.broker.ack()
