# Starter of the `lock-order` exercise.
def handler(msg, api):
    transfer_id, amount = msg.body["transferId"], msg.body["amount"]
    source, target = msg.body["from"], msg.body["to"]
    with api.db.transaction() as tx:
        if tx.insert(transfer_id, True):
            tx.add(f"balance:{source}", -amount)
            tx.add(f"balance:{target}", amount)
    api.broker.ack()
