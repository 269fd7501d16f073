# Retries every call until it succeeds, so each service's outage runs to the limit.
import time


def retry(call):
    while True:
        try:
            return call()
        except TimeoutError:
            time.sleep(1)


def handler(msg, api):
    refund_id = msg.body["refundId"]
    if not retry(lambda: api.payments.find(refund_id)):
        retry(lambda: api.payments.refund(msg.body, key=refund_id))
    retry(lambda: api.db.put(refund_id, True))
    retry(api.broker.ack)
