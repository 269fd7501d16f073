# Solution of the `agent-tool` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    api.db.insert(refund_id, msg.body)
    first_args = api.db.get(refund_id)
    api.payments.refund(first_args, key=refund_id)
    api.broker.ack()
