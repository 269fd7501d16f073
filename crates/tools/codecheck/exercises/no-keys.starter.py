# Starter of the `no-keys` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    if not api.payments.find(refund_id):
        api.payments.refund(msg.body)
    api.broker.ack()
