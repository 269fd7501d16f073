# Starter of the `inbox` exercise.
def handler(msg, api):
    refund_id = msg.body["refundId"]
    amount = msg.body["amount"]
    row = "balance:" + msg.body["account"]
    with api.db.transaction() as tx:
        if not tx.get(refund_id):
            tx.add(row, amount)
            tx.put(refund_id, True)
    api.broker.ack()
