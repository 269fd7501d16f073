# AWS credentials and permissions in `dlq-lab redrive`.

import pytest
from sqs_gateway import gateway_to
from test_guided import ORDINARY, fail, names
from test_guided_pass import with_patch

from brokers import order
from terminal import Terminal

ROLE = """[profile base]
aws_access_key_id = testing
aws_secret_access_key = testing
[profile on-call]
source_profile = base
role_arn = arn:aws:iam::123456789012:role/on-call
mfa_serial = arn:aws:iam::123456789012:mfa/phone
"""

# Makes the first credentials expire when the export starts.
EXPIRE = """
def export(queue, output, export=export):
    global RENEWAL_MARGIN
    usual, RENEWAL_MARGIN = RENEWAL_MARGIN, timedelta(days=1)
    queue.broker.session.get_credentials()._expiry_time = datetime.now(UTC)
    queue.broker.sleep(0)
    RENEWAL_MARGIN = usual
    return export(queue, output)
"""


@pytest.fixture
def profile(shell, sqs):
    """Returns the variables that select a profile. The clients that botocore creates itself get moto's endpoint too."""

    def select(config, patch=""):
        (shell.folder / "config").write_text(config)
        on_moto = (
            "from botocore.session import Session\n"
            "def create(*arguments, create=Session.create_client, **options):\n"
            f"    return create(*arguments, **options | {{'endpoint_url': 'http://127.0.0.1:{sqs.port}'}})\n"
            "Session.create_client = create\n"
        )
        variables = {"AWS_CONFIG_FILE": str(shell.folder / "config"), "AWS_PROFILE": "on-call", "AWS_ACCESS_KEY_ID": ""}
        return variables | with_patch(shell, on_moto + patch)

    return select


@pytest.mark.parametrize(("patch", "codes"), [("", 1), (EXPIRE, 2)], ids=["valid", "expiring"])
def test_an_mfa_code_is_asked_for_visibly_once_for_each_sign_in(shell, sqs, profile, patch, codes):
    fail(sqs, [order(name) for name in names(5)])
    terminal = Terminal(shell, sqs, variables=profile(ROLE, patch))
    for _ in range(codes):
        terminal.process.expect("Enter MFA code for .*phone: ")
        # A running spinner would redraw several times before the code is typed.
        terminal.process.delaybeforesend = 0.5
        terminal.process.sendline("123456")
        terminal.process.expect("\r\n")
        assert terminal.process.before == ""
    terminal.process.delaybeforesend = None
    terminal.answer(*ORDINARY)
    assert ("MFA" in terminal.finish(0), sqs.depth(sqs.source)) == (False, 5)


def test_a_wrong_mfa_code_at_renewal_names_the_sign_in_and_is_asked_for_again(shell, sqs, profile):
    fail(sqs, [order(name) for name in names(5)])
    terminal = Terminal(shell, sqs, variables=profile(ROLE, EXPIRE))
    screens = ""
    for code in ("123456", "12", "123456"):
        terminal.process.expect("Enter MFA code for .*phone: ")
        screens += terminal.process.before
        terminal.process.sendline(code)
    assert (terminal.converse(), sqs.depth(sqs.source)) == (0, 5)
    assert "refused the sign-in (attempt 1 of 3)" in screens
    assert "ChangeMessageVisibility" not in screens + terminal.output


def test_aws_login_names_its_package_which_uv_installs_itself(shell, sqs, profile, script):
    config = "[profile on-call]\nlogin_session = arn:aws:iam::123456789012:user/on-call\n"
    assert "-m pip install 'boto3[crt]'" in Terminal(shell, sqs, variables=profile(config)).finish(2)
    assert '# dependencies = ["boto3[crt]' in script.read_text()


def test_a_missing_permission_to_release_messages_is_named(shell, sqs):
    fail(sqs, [order("a")])
    with gateway_to(sqs, lambda action, _: action.startswith("ChangeMessage") and (403, "AccessDenied")) as gateway:
        assert "sqs:ChangeMessageVisibility is missing" in Terminal(shell, sqs, port=gateway.server_port).finish(1)
