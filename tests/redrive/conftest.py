# Starts moto and RabbitMQ on loopback, and gives each test its own queues and ledger folder.

import importlib.util
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from urllib.error import HTTPError

import pytest

from brokers import Node, Queues, RabbitQueues, SqsQueues, management_api, wait_until
from operator_shell import ROOT, Shell


def require(is_available: object, instruction: str) -> None:
    if not is_available:
        if os.environ.get("DLQ_LAB_REQUIRE_BROKERS") == "1":
            pytest.fail(instruction)
        pytest.skip(instruction)


def uses_rabbitmq(item: pytest.Function) -> bool:
    """A test can also request the fixture by a name in its parameters, which its ID need not show."""
    parameters = item.callspec.params if hasattr(item, "callspec") else {}
    return "rabbitmq_node" in item.fixturenames or "'rabbitmq'" in repr(parameters)


def pytest_collection_modifyitems(items: list[pytest.Function]) -> None:
    """An idle RabbitMQ takes a fifth of a core, so it starts only when the other tests are done."""
    items.sort(key=uses_rabbitmq)


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Appends each test's duration to the file that `cargo xtask ci` names."""
    if (path := os.environ.get("DLQ_LAB_DURATIONS")) and report.when == "call":
        with Path(path).open("a", encoding="utf-8") as file:
            file.write(f"{report.duration:.3f}\t{report.nodeid}\n")


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, exitstatus: int) -> None:
    """Lists the failed tests in the file that `cargo xtask ci` names, for its report and for `--failed`."""
    if (path := os.environ.get("DLQ_LAB_FAILED")) and exitstatus == pytest.ExitCode.TESTS_FAILED:
        failed = {report.nodeid for kind in ("failed", "error") for report in terminalreporter.stats.get(kind, [])}
        Path(path).write_text("".join(f"{name}\n" for name in sorted(failed)), encoding="utf-8")


def free_ports(count: int) -> list[int]:
    with ExitStack() as stack:
        return [stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


@contextmanager
def server(command: list[str], log: Path, ports: list[int], env: dict[str, str]) -> Iterator[None]:
    with log.open("wb") as output:
        process = subprocess.Popen(
            command, cwd=log.parent, env=os.environ | env, stdout=output, stderr=output, start_new_session=True
        )

    def is_listening(port: int) -> bool:
        assert process.poll() is None, log.read_text()
        with socket.socket() as client:
            return client.connect_ex(("127.0.0.1", port)) == 0

    try:
        wait_until(lambda: all(map(is_listening, ports)), seconds=300)
        yield
    finally:
        with suppress(ProcessLookupError):
            os.killpg(process.pid, signal.SIGKILL)
        process.wait()


@pytest.fixture(scope="session", autouse=True)
def isolated_environment() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        for name in list(os.environ):
            if name.startswith(("AWS_", "RABBITMQ_", "DLQ_LAB_AMQP")):
                patch.delenv(name)
        for name, value in {
            "AWS_ACCESS_KEY_ID": "testing",
            "AWS_SECRET_ACCESS_KEY": "testing",
            "AWS_DEFAULT_REGION": "eu-west-1",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_CONFIG_FILE": os.devnull,
            "AWS_SHARED_CREDENTIALS_FILE": os.devnull,
            "no_proxy": "127.0.0.1,localhost",
        }.items():
            patch.setenv(name, value)
        yield


@pytest.fixture(scope="session")
def cli() -> Path:
    target = ROOT / os.environ.get("CARGO_TARGET_DIR", "target")
    path = Path(os.environ.get("DLQ_LAB_BIN", target / "debug/dlq-lab")).absolute()
    require(path.exists(), "Run cargo build -p dlq-lab, or set DLQ_LAB_BIN")
    return path


@pytest.fixture(scope="session")
def script(cli: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("script") / "redrive.py"
    path.write_bytes(subprocess.check_output([cli, "triage", "--script"]))
    return path


@pytest.fixture(scope="session")
def moto_port(tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    require(importlib.util.find_spec("moto"), "Install tests/redrive/requirements.txt")
    [port] = free_ports(1)
    command = [sys.executable, str(Path(__file__).with_name("serve_moto.py")), "-H", "127.0.0.1", "-p", str(port)]
    with server(command, tmp_path_factory.mktemp("moto") / "log", [port], {}):
        yield port


def has_started(url: str) -> bool:
    """RabbitMQ opens its ports before it has finished starting, and answers this request with 500 until then."""
    with suppress(HTTPError):
        return bool(management_api(url, "overview"))
    return False


@pytest.fixture(scope="session")
def rabbitmq_node(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Node]:
    require(importlib.util.find_spec("pika"), "Install tests/redrive/requirements.txt")
    require(os.environ.get("DLQ_LAB_RABBITMQ"), "Set DLQ_LAB_RABBITMQ to a conda environment with rabbitmq-server 4")
    prefix = Path(os.environ["DLQ_LAB_RABBITMQ"]).absolute()
    home = tmp_path_factory.mktemp("rabbitmq")
    amqp, management, epmd, distribution = free_ports(4)
    (home / "plugins").write_text("[rabbitmq_management,rabbitmq_shovel].\n")
    (home / "rabbitmq.conf").write_text(
        f"listeners.tcp.1 = 127.0.0.1:{amqp}\n"
        "management.tcp.ip = 127.0.0.1\n"
        f"management.tcp.port = {management}\n"
        "distribution.listener.interface = 127.0.0.1\n"
        "collect_statistics_interval = 100\n"
        "management.sample_retention_policies.global.minute = 1\n"
        "management.sample_retention_policies.basic.minute = 1\n"
        "management.sample_retention_policies.detailed.10 = 1\n"
    )
    env = {
        "HOME": str(home),
        "PATH": f"{prefix / 'bin'}{os.pathsep}{os.environ['PATH']}",
        "ERL_EPMD_ADDRESS": "127.0.0.1",
        "ERL_EPMD_PORT": str(epmd),
        # These flags also reach the helper nodes that RabbitMQ starts.
        "ERL_AFLAGS": "+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none -start_epmd false"
        " -kernel inet_dist_use_interface {127,0,0,1}",
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": "+stbt u -rabbit quorum_tick_interval 100 -ra tick_timeout 100",
        "RABBITMQ_NODENAME": "redrive@localhost",
        "RABBITMQ_DIST_PORT": str(distribution),
        "RABBITMQ_CONFIG_FILE": str(home / "rabbitmq.conf"),
        "RABBITMQ_CONF_ENV_FILE": str(home / "env"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(home / "plugins"),
        "RABBITMQ_MNESIA_BASE": str(home / "data"),
        "RABBITMQ_LOG_BASE": str(home),
    }
    with (
        server([str(prefix / "bin/epmd")], home / "epmd.log", [epmd], env),
        server([str(prefix / "lib/rabbitmq/sbin/rabbitmq-server")], home / "server.log", [amqp, management], env),
    ):
        url, others = f"http://127.0.0.1:{management}", r"^(?!dlq-lab\.).*"
        wait_until(lambda: has_started(url))
        # This user may use queues and the default exchange, but none of the script's exchanges.
        management_api(url, "users/restricted", {"password": "restricted", "tags": "management"})
        management_api(url, "permissions/%2F/restricted", {"configure": "^$", "write": "^amq.default$", "read": others})
        yield Node((amqp, management), prefix / "lib/rabbitmq/sbin/rabbitmqctl", env)


@pytest.fixture(scope="session")
def rabbitmq_ports(rabbitmq_node: Node) -> tuple[int, int]:
    return rabbitmq_node.ports


@pytest.fixture
def sqs(moto_port: int) -> SqsQueues:
    return SqsQueues(moto_port)


@pytest.fixture
def fifo(moto_port: int) -> SqsQueues:
    return SqsQueues(moto_port, is_fifo=True)


@pytest.fixture
def rabbitmq(rabbitmq_ports: tuple[int, int]) -> Iterator[RabbitQueues]:
    with closing(RabbitQueues(*rabbitmq_ports)) as queues:
        yield queues


@pytest.fixture(params=["sqs", "rabbitmq"])
def queues(request: pytest.FixtureRequest) -> Queues:
    value: Queues = request.getfixturevalue(request.param)
    return value


@pytest.fixture
def shell(tmp_path: Path, script: Path, cli: Path) -> Shell:
    return Shell(tmp_path, script, cli)
