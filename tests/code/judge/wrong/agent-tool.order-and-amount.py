"""Takes two refunds with the same order and amount for one."""


def handler(msg, api):
    key = f"{msg.body['orderId']}:{msg.body['amount']}"
    api.db.insert(key, msg.body)
    api.payments.refund(api.db.get(key), key=key)
    api.broker.ack()
