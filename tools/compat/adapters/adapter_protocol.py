"""The words of src/client-port.ts over standard input and output, for adapters in Python."""

import json
import sys
import threading


class Unsupported(Exception):
    """The library has no way to do it."""


# As in src/client-port.ts.
SESSION_TIMEOUT_MS = 6_000
HEARTBEAT_INTERVAL_MS = 1_000


def encoded(value):
    return None if value is None else value.encode()


def text(value):
    return None if value is None else value.decode()


class Member:
    """A consumer of a group that reads in the background, and leaves when the adapter ends."""

    current = None

    def __init__(self, consumer, values_of):
        """`values_of` polls the consumer for a moment and gives the values that came."""
        self.consumer, self.values_of = consumer, values_of
        self.partitions, self.values, self.error, self.is_over = [], [], None, False
        self.thread = threading.Thread(target=self.read, daemon=True)
        self.thread.start()
        Member.current = self

    def read(self):
        try:
            while not self.is_over:
                self.values += self.values_of(self.consumer)
                self.partitions = [place.partition for place in self.consumer.assignment()]
            self.consumer.close()
        except Exception as error:
            self.error = error

    @staticmethod
    def progress():
        member = Member.current
        if member.error is not None:
            raise member.error
        return {"partitions": member.partitions, "values": member.values}

    @staticmethod
    def leave():
        if Member.current is not None:
            Member.current.is_over = True
            Member.current.thread.join()


def answer_lines(verbs):
    """Calls the verb that each line names with what else stands in the line."""
    for line in sys.stdin:
        asked = json.loads(line)
        verb = verbs.get(asked.pop("do"))
        try:
            if verb is None:
                raise Unsupported("there is no call for it")
            answer = {"answer": verb(**asked)}
        except Unsupported as error:
            answer = {"unsupported": str(error)}
        except Exception as error:  # whatever a library throws is its answer
            answer = {"error": f"{type(error).__name__}: {error}"}
        print(json.dumps(answer), flush=True)
    Member.leave()
