# Archive and restore lose nothing, and the final note accounts for every message.

import json
import stat
import subprocess
from datetime import UTC, datetime, timedelta

import pytest
from stored import PLANS

from brokers import Message, operations, order, wait_until
from operator_shell import ARCHIVE, EXECUTE, RESTORE


def archive_path(shell):
    return shell.ledger.parent / "archives" / shell.ledger.name


def test_archiving_the_head_unblocks_a_fifo_group(shell, fifo):
    poison, *rest = fifo.seed([order(name, MessageGroupId="g", MessageDeduplicationId=name) for name in "abc"])
    shell.plan(fifo, rest, [poison])
    assert " --message 3 " in shell.run(fifo, *EXECUTE, status=1)
    shell.run(fifo, *ARCHIVE, "--message", "3")
    assert "The DLQ is empty." in shell.run(fifo, *EXECUTE)
    assert [it.body for it in fifo.drain(fifo.source)] == [it.body for it in rest]
    note = (shell.folder / "plan/incident-final.md").read_text()
    assert "Exported: 3. Sent: 2. Archived: 1. Held: 0." in note
    assert f"| 3 | `{poison.id}` | `a` | `{fifo.source_id}` | `on-call`: `INC-1` |" in note


def test_a_dry_run_or_a_missing_reason_changes_nothing(shell, queues):
    shell.plan(queues, [], queues.seed([order("a")]))
    assert "Would archive: 1." in shell.run(
        queues, "archive", "plan", "--held", "--who", "on-call", "--reason", "INC-1"
    )
    shell.run(queues, *ARCHIVE, "--held", "--reason", " ", status=2)
    assert "select messages" in shell.run(queues, *ARCHIVE, status=2)
    assert (queues.depth(queues.dlq), archive_path(shell).exists()) == (1, False)


def test_a_restored_message_is_exported_as_before_and_its_plan_still_runs(shell, queues):
    def export():
        [record] = [json.loads(line) for line in shell.run(queues, "export").splitlines() if line.startswith("{")]
        record.get("Attributes", {}).pop("ApproximateReceiveCount", None)
        return record | {"redelivered": None, "dlq_lab": record["dlq_lab"].get("fingerprint")}

    shell.plan(queues, queues.seed([Message(order("a").body, "m-1", {"signature": b"\0\xff"})]))
    before = export()
    shell.run(queues, *ARCHIVE, "--message", "1")
    assert (queues.depth(queues.dlq), shell.events()) == (0, [])
    assert stat.S_IMODE(archive_path(shell).stat().st_mode) == 0o600
    assert "was_archived: " in shell.run(queues, *EXECUTE, status=1)
    for count in (1, 0):
        assert f"Restored: {count}." in shell.run(queues, *RESTORE)
    assert export() == before
    shell.run(queues, *EXECUTE)
    assert [it.attributes for it in queues.drain(queues.source)] == [{"signature": b"\0\xff"}]


@pytest.mark.parametrize("phase", ["request", "response"])
def test_a_kill_in_archive_and_in_restore_leaves_one_copy(shell, queues, phase):
    shell.plan(queues, [], queues.seed([order("a")]))
    shell.kill_at(queues, queues.DELETE, phase, "--held", command=ARCHIVE)
    wait_until(lambda: queues.depth(queues.dlq) == (phase == "request"))
    assert "Archived: 1. Held: 0." in shell.run(queues, *ARCHIVE, "--held")
    shell.kill_at(queues, queues.SEND, phase, command=RESTORE)
    assert "restore_pending: " in shell.run(queues, "export", status=2)
    shell.run(queues, *RESTORE)
    assert operations(queues.drain(queues.dlq)) == ["a"]


def test_an_unresolved_send_is_not_archived(shell, queues):
    shell.plan(queues, queues.seed([order("a")]))
    shell.kill_at(queues, queues.SEND, "request")
    wait_until(lambda: queues.depth(queues.dlq) == 1)
    output = shell.run(queues, *ARCHIVE, "--message", "1", status=1)
    assert ("unknown_effect: " in output, "Unresolved: 1." in output) == (True, True)
    assert operations(queues.drain(queues.dlq)) == ["a"]


def test_an_ambiguous_match_is_not_archived(shell, rabbitmq):
    messages = rabbitmq.seed([Message(order("a").body, "m-1", {"tenant": tenant}) for tenant in "xy"])
    shell.plan(rabbitmq, [], messages)
    assert "ambiguous: " in shell.run(rabbitmq, *ARCHIVE, "--message", "2", status=1)
    assert "--message 1 2" in shell.run(rabbitmq, *ARCHIVE, "--id", "m-1", status=2)
    assert "Archived: 2." in shell.run(rabbitmq, *ARCHIVE, "--held")


def test_a_damaged_archive_is_refused(shell, rabbitmq):
    shell.plan(rabbitmq, [], rabbitmq.seed([order("a")]))
    shell.run(rabbitmq, *ARCHIVE, "--held")
    archive_path(shell).write_text(archive_path(shell).read_text().replace('"body":"ey', '"body":"ez'))
    assert "bad_archive: Cannot read line 2 " in shell.run(rabbitmq, *RESTORE, status=2)
    assert rabbitmq.depth(rabbitmq.dlq) == 0


def test_the_note_counts_what_is_held_gone_or_new_and_keeps_ids_as_text(shell, rabbitmq):
    gone, held, planned, _ = rabbitmq.seed([order("gone"), order("a|`<b>\n# c"), order("p"), order("new")])
    rabbitmq.channel.basic_get(rabbitmq.dlq, auto_ack=True)
    shell.plan(rabbitmq, [planned], [gone, held])
    output = shell.run(rabbitmq, *EXECUTE)
    assert "Sent: 1. Sent earlier: 0. Held: 1." in output
    note = (shell.folder / "plan/incident-final.md").read_text()
    for text in (output, note):
        assert "Exported: 3. Sent: 1. Archived: 0. Held: 1. Unresolved: 0. Failed again: 0. Not found: 1." in text
        assert "Still in the DLQ: 2. Of those, not matched to this export: 1." in text
    assert r"| `` a\|`<b>\n# c `` |" in note


def test_a_long_fifo_group_takes_two_rounds_and_the_last_note_lists_every_message(cli, shell, fifo):
    names = ["poison", *(f"op-{number}" for number in range(11))]
    messages = fifo.seed([order(name, MessageGroupId="g", MessageDeduplicationId=name) for name in names])
    terms = json.loads((PLANS / "1/terms.json").read_bytes())
    terms |= {"created": "dead_letter_time", "rules": [{"where": {"operation_id": "poison"}, "fixed": False}]}
    (shell.folder / "terms.json").write_text(json.dumps(terms))

    def triage(plan, status):
        shell.run(fifo, "export", "--output", f"{plan}.json", status=status)
        subprocess.run([cli, "triage", f"{plan}.json", "--terms", "terms.json", "--plan", plan], cwd=shell.folder)

    triage("plan", status=1)
    assert "Would send: 0." in shell.run(fifo, "run", "plan", "--to", fifo.source, status=1)
    assert "Held: 0. Unresolved: 0. Failed again: 0. Not found: 0. Not sent yet: 9." in shell.run(
        fifo, *ARCHIVE, "--held"
    )
    shell.run(fifo, *EXECUTE, "--to", fifo.source)
    triage("rest", status=0)
    assert "The DLQ is empty." in shell.run(fifo, "run", "rest", "--execute", "--to", fifo.source)
    note = (shell.folder / "rest/incident-final.md").read_text()
    assert [note.count(f"`{message.id}`") for message in messages] == [1] * 12


@pytest.mark.parametrize("user", ["guest", "restricted"])
def test_messages_that_differ_only_in_their_key_each_keep_it(shell, rabbitmq, user):
    keys = ["account.lock", "account.unlock"]
    rabbitmq.channel.queue_bind(rabbitmq.dlq, "amq.topic", "account.*")
    for key in keys:
        rabbitmq.channel.basic_publish("amq.topic", key, order("a").body)
    shell.triage(rabbitmq, fixed=False)
    shell.run(rabbitmq, *ARCHIVE, "--held")
    shell.run(rabbitmq, *RESTORE, "--amqp-url", f"amqp://{user}:{user}@127.0.0.1:{rabbitmq.port}/%2F")
    exported = [json.loads(line) for line in shell.run(rabbitmq, "export").splitlines() if line.startswith("{")]
    assert [it["routing_key"] for it in exported] == keys


def test_another_clusters_messages_are_not_restored(shell, rabbitmq):
    name = rabbitmq.api("cluster-name")["name"]
    try:
        for cluster in ("staging", "production"):
            rabbitmq.api("cluster-name", {"name": cluster})
            shell.plan(rabbitmq, [], rabbitmq.seed([order(cluster)]))
            shell.run(rabbitmq, *ARCHIVE, "--held")
        for command in (("restore", "--record", "1", "--who", "on-call"), RESTORE):
            assert "(staging) other_cluster: " in shell.run(rabbitmq, *command, status=1)
        assert operations(rabbitmq.drain(rabbitmq.dlq)) == ["production"]
        shell.run(rabbitmq, *RESTORE, "--from-cluster", "staging")
        assert operations(rabbitmq.drain(rabbitmq.dlq)) == ["staging"]
    finally:
        rabbitmq.api("cluster-name", {"name": name})


@pytest.mark.parametrize("term", ["schema_supported", "effect_known", "approved", "ttl"])
def test_held_leaves_what_only_waits_for_an_answer(shell, sqs, term):
    sqs.seed([order("a")])
    shell.triage(sqs, **{term: None})
    assert "unanswered_left: " in shell.run(sqs, *ARCHIVE, "--held", status=1)
    # The plan sends nothing, so its folder can be used again.
    assert len(shell.triage(sqs)["messages"]) == 1


def test_a_wrapped_message_can_be_archived_but_not_sent(shell, rabbitmq):
    report = {"RoutingKey": "k", "Queue": rabbitmq.source, "Exception": "boom", "BasicProperties": {}}
    rabbitmq.channel.basic_publish("", rabbitmq.dlq, json.dumps(report | {"Message": order("a").body.decode()}))
    shell.triage(rabbitmq, created=datetime.now(UTC).isoformat())
    assert "unsupported: " in shell.run(rabbitmq, *EXECUTE, "--to", rabbitmq.source, status=2)
    assert "The DLQ is empty." in shell.run(rabbitmq, *ARCHIVE, "--message", "1")


def test_the_ttl_of_a_rabbitmq_dlq_is_reported(shell, rabbitmq):
    rabbitmq.channel.queue_delete(rabbitmq.dlq)
    rabbitmq.channel.queue_declare(rabbitmq.dlq, durable=True, arguments={"x-message-ttl": 9_000_000})
    rabbitmq.seed([order("a")])
    rabbitmq.publish(rabbitmq.dlq, "b")
    shell.triage(rabbitmq, fixed=False)
    record = json.loads((shell.folder / "plan.json").read_bytes().splitlines()[0])
    died = datetime.fromtimestamp(record["properties"]["headers"]["x-death"][0]["time"], UTC)
    expected = (died + timedelta(seconds=9000)).strftime("%Y-%m-%dT%H:%M:%SZ")
    assert f"at {expected}" in (shell.folder / "plan/incident.md").read_text()
    shell.run(rabbitmq, *EXECUTE)
    for text in (shell.run(rabbitmq, "export"), (shell.folder / "plan/incident-final.md").read_text()):
        assert (f"At {expected}, in 2 h" in text, "9000 s after it reaches this DLQ" in text) == (True, True)
