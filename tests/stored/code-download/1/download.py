# dlq-lab task: inbox
# dlq-lab solution: viewed
# draft ทดสอบ & 2
# Solution of the `inbox` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    account, amount = msg.body["account"], msg.body["amount"]
    with api.db.transaction() as tx:
        if tx.insert(refund_id, True):
            tx.add(f"balance:{account}", amount)
    api.broker.ack()
