# Solution of the `inbox` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    amount = msg.body["amount"]
    row = "balance:" + msg.body["account"]
    with api.db.transaction() as tx:
        if tx.insert(refund_id, True):
            tx.add(row, amount)
    api.broker.ack()
