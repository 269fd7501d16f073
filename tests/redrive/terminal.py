# Runs `dlq-lab redrive` in a pseudo-terminal, as an on-call engineer does.

import os
import re
import signal
import sys
from functools import partial
from pathlib import Path

import pexpect

PROMPT = r" > $"

# What an operator answers in an ordinary incident.
USUAL = {
    "Continue with the export": "y",
    "Are these right": "y",
    "published twice with two": "n",
    "process one twice": "y",
    "already cause a side effect": "n",
    "fix deployed": "y",
    "Who is answering": "",
    "Which ticket": "INC-1",
    "Do you approve": "y",
    "was processed?": "y",
    "Send the rest (": "y",
    "Go through them now": "y",
}
INTERRUPT = object()


class Terminal:
    def __init__(self, shell, queues, *arguments, port=None, before=(), variables=None):
        _, queue, *options = queues.options(port)
        # The script runs in this test's Python, which has the clients.
        environment = {"PATH": str(Path(sys.executable).parent), "USER": "on-call", "TERM": "xterm", "NO_COLOR": "1"}
        environment = os.environ | environment | {"DLQ_LAB_STATE_DIR": str(shell.folder / "state")} | (variables or {})
        arguments = [*before, "redrive", queue, *options, "--rate", "10000", "--canary-wait", "0", *arguments]
        # A test run in the background ignores Ctrl+C, and its children would inherit that.
        restore = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)
        self.process = pexpect.spawn(
            str(shell.cli), arguments, cwd=shell.folder, env=environment, encoding="utf-8", preexec_fn=restore
        )
        self.process.timeout, self.process.delaybeforesend = 120, None
        self.output, self.prompts = "", 0

    def read(self):
        """Returns the text up to the next prompt or the end, on one line, and whether it is a prompt."""
        # The progress line has no line breaks. A search of all of it would starve the proxy's threads.
        is_prompt = self.process.expect([PROMPT, pexpect.EOF], searchwindowsize=200) == 0
        text = self.process.before + (self.process.after if is_prompt else "")
        text = " ".join(re.sub(r"\x1b\[[\d;]*\w", "", text).split())
        self.output += f"{text}\n"
        self.prompts += is_prompt
        return text, is_prompt

    def expect(self, question):
        text, is_prompt = self.read()
        assert is_prompt, self.output
        assert question in text, self.output

    def answer(self, *pairs):
        """Each pair has a part of the next question, and the answer to type."""
        for question, answer in pairs:
            self.expect(question)
            self.process.sendline(answer)

    def converse(self, answers=None):
        """Returns the exit status. An answer is text, a list to use in turn, or a function of the screen."""
        answers = dict(answers or {})
        answers |= {question: answer for question, answer in USUAL.items() if question not in answers}
        while (screen := self.read())[1]:
            assert self.prompts < 100, self.output
            # After an edit of the table or a list of samples, the last question on the screen is the open one.
            question = max(answers, key=screen[0].rfind)
            assert question in screen[0], self.output
            answer = answers[question]
            if isinstance(answer, list):
                answer = answer.pop(0) if len(answer) > 1 else answer[0]
            answer = answer(screen[0]) if callable(answer) else answer
            if answer is INTERRUPT:
                return self.interrupt()
            self.process.sendline(answer)
        self.process.close()
        return self.process.exitstatus

    def interrupt(self):
        self.process.sendintr()
        self.process.expect(pexpect.EOF)
        self.process.close()

    def finish(self, status):
        assert not self.read()[1], self.output
        self.process.close()
        assert self.process.exitstatus == status, self.output
        return self.output
