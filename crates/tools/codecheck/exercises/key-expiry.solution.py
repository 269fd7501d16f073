# Solution of the `key-expiry` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    if not api.payments.find(refund_id):
        api.payments.refund(msg.body, key=refund_id)
    api.broker.ack()
