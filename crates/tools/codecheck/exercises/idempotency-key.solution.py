# Solution of the `idempotency-key` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    if not api.db.get(refund_id):
        api.payments.refund(msg.body, key=refund_id)
        api.db.put(refund_id, True)
    api.broker.ack()
