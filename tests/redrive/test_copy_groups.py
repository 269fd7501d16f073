# Two copies that failed with different errors are in two groups, and the operator is asked about both.

import pytest
from publishes import ONE_OPERATION, processed_orders, publish
from test_guided import fail
from test_guided_accounts import run
from test_guided_groups import EFFECT

from brokers import Message

ORIGINAL, COPY = "Connection refused", "Card gateway timed out"


@pytest.fixture(params=["two IDs", "one ID"])
def copies(request, rabbitmq):
    if request.param == "two IDs":
        messages = [publish("message_id", {"order_id": it}) for it in ("o-1", "o-2", "o-1")]
    else:
        messages = [Message(f'{{"order_id": "{it}"}}'.encode(), f"m-{it}") for it in ("o-1", "o-2", "o-1")]
    for message, error in zip(messages, (ORIGINAL, ORIGINAL, COPY), strict=True):
        message.attributes = {"x-exception-message": error}
    fail(rabbitmq, messages)


@pytest.mark.usefixtures("copies")
@pytest.mark.parametrize(("answer", "expected"), [("n", ["o-1", "o-2"]), ("y", ["o-2"])], ids=["no effect", "effect"])
def test_the_original_is_sent_only_if_its_copy_had_no_side_effect(shell, rabbitmq, answer, expected):
    asked = []

    def had_effect(screen):
        asked.append(max((ORIGINAL, COPY), key=screen.rfind))
        return answer if asked[-1] == COPY else "n"

    status, output = run(shell, rabbitmq, {ONE_OPERATION: "y", EFFECT: had_effect})
    assert (processed_orders(rabbitmq), status, asked) == (expected, 1, [ORIGINAL, COPY]), output
    assert rabbitmq.depth(rabbitmq.dlq) == 3 - len(expected)
