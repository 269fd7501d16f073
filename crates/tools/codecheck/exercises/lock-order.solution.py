# Solution of the `lock-order` exercise.
def handler(msg, api):
    transfer_id, amount = msg.body["transferId"], msg.body["amount"]
    source, target = msg.body["from"], msg.body["to"]
    with api.db.transaction() as tx:
        if source != target and tx.insert(transfer_id, True):
            for account in sorted([source, target]):
                tx.add(f"balance:{account}", -amount if account == source else amount)
    api.broker.ack()
