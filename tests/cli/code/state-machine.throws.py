"""A state machine that throws when it receives a message."""

import idle


class Demo(idle.Demo):
    def receive_cycle(self):
        raise NotImplementedError
