# An empty queue of the right name can be in the wrong region or virtual host, so the command names the broker.

from test_guided_accounts import run


def test_sqs_is_named_with_its_region_and_host(shell, sqs):
    status, output = run(shell, sqs)
    assert (status, "The DLQ is empty." in output) == (0, True), output
    assert f"Broker: SQS {sqs.attribute(sqs.dlq, 'QueueArn')} (127.0.0.1)" in output, output


def test_rabbitmq_is_named_with_its_virtual_host_and_no_password(shell, rabbitmq):
    status, output = run(shell, rabbitmq)
    assert (status, "The DLQ is empty." in output) == (0, True), output
    assert ("Broker: RabbitMQ " in output, f"(127.0.0.1:{rabbitmq.port}, " in output) == (True, True), output
    assert ("guest" in output, "amqp:" in output) == (False, False), output
