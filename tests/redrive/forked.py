# Runs a script in its own process, forked from one that has already imported the clients and the frameworks.

import functools
import multiprocessing
import os
import runpy
import signal
import sys
import tempfile
from pathlib import Path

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


def child(arguments, folder, environment, log):
    os.chdir(folder)
    os.environ.clear()
    os.environ.update(environment)
    descriptor = os.open(log, os.O_WRONLY | os.O_APPEND)
    for standard in (1, 2):
        os.dup2(descriptor, standard)
    sys.argv = arguments
    runpy.run_path(arguments[0], run_name="__main__")


class Forked:
    """The part of `subprocess.Popen` that the tests use."""

    def __init__(self, arguments, folder, environment):
        os.environ["PYTHONPATH"] = str(Path(__file__).parent)
        descriptor, self.log = tempfile.mkstemp(dir=folder, suffix=".log")
        os.close(descriptor)
        self.process = CONTEXT.Process(target=child, args=(list(map(str, arguments)), folder, environment, self.log))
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
