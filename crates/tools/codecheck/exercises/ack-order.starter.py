# Starter of the `ack-order` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    api.broker.ack()
    api.payments.refund(msg.body, key=refund_id)
