# Solution of the `no-keys` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    if api.db.insert(refund_id, "started"):
        api.payments.refund(msg.body)
    elif not api.payments.find(refund_id):
        api.broker.hold("outcome unknown")
        return
    api.broker.ack()
