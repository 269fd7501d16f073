# Starter of the `key-expiry` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    api.payments.refund(msg.body, key=refund_id)
    api.broker.ack()
