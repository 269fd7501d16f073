# Runs a script in its own process, forked from one that has already imported the clients and the frameworks.

import functools
import gc
import marshal
import multiprocessing
import os
import signal
import sys
import tempfile
from pathlib import Path
from types import ModuleType

CONTEXT = multiprocessing.get_context("forkserver")
CONTEXT.set_forkserver_preload(["forked"])


def warm_up():
    import boto3
    import celery.apps.worker
    import celery.worker.consumer  # noqa: F401
    import dramatiq.brokers.rabbitmq  # noqa: F401
    import pika  # noqa: F401
    from botocore.loaders import JSONFileLoader

    JSONFileLoader.load_file = staticmethod(functools.cache(JSONFileLoader().load_file))
    boto3.Session("testing", "testing", region_name="eu-west-1").client("sqs", endpoint_url="http://127.0.0.1:1")
    # A child's garbage collector would visit these objects, and so copy their memory pages.
    gc.freeze()


@functools.cache
def bytecode(source, path):
    """Compiling redrive.py takes longer than most of its commands."""
    return marshal.dumps(compile(source, path, "exec"))


def child(code, arguments, folder, environment, log):
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    descriptor = os.open(log, os.O_WRONLY | os.O_APPEND)
    for standard in (1, 2):
        os.dup2(descriptor, standard)
    sys.argv = arguments
    main = sys.modules["__main__"] = ModuleType("__main__")
    main.__file__ = arguments[0]
    exec(marshal.loads(code), vars(main))


class Forked:
    """The part of `subprocess.Popen` that the tests use."""

    def __init__(self, arguments, folder, environment):
        os.environ["PYTHONPATH"] = str(Path(__file__).parent)
        descriptor, self.log = tempfile.mkstemp(dir=folder, suffix=".log")
        os.close(descriptor)
        arguments = list(map(str, arguments))
        code = bytecode(Path(folder, arguments[0]).read_bytes(), arguments[0])
        self.process = CONTEXT.Process(target=child, args=(code, arguments, folder, environment, self.log))
        self.process.start()

    def poll(self):
        return self.process.exitcode

    def wait(self):
        """Returns the exit status and the output."""
        self.process.join()
        return self.process.exitcode, Path(self.log).read_text(encoding="utf-8")

    def interrupt(self):
        os.kill(self.process.pid, signal.SIGINT)

    def kill(self):
        self.process.kill()
        self.process.join()


if "pytest" not in sys.modules:
    warm_up()
