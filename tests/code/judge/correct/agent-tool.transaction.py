"""Counts the calls under a row lock, and saves the arguments of the first."""


def handler(msg, api):
    refund_id = msg.body["refundId"]
    args = msg.body
    with api.db.transaction() as tx:
        if tx.add(f"calls:{refund_id}", 1) > 1:
            args = tx.get(refund_id)
        else:
            tx.put(refund_id, args)
    api.payments.refund(args, key=refund_id)
    api.broker.ack()
