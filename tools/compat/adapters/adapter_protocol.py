"""Shared code of the Python adapters. src/clients/stdio-adapter.ts describes the protocol."""

import json
import ssl
import sys
import threading


class Unsupported(Exception):
    """The client lacks a feature. The message names the feature."""


# These must match src/adapter.ts.
SESSION_TIMEOUT_MS = 6_000
HEARTBEAT_INTERVAL_MS = 1_000

# The names under which a missing rebalance protocol is reported.
PROTOCOL_FEATURES = {"cooperative": "cooperative rebalancing", "consumer": "the KIP-848 protocol"}


def security_options(token_provider):
    """Returns the TLS and SASL arguments, which kafka-python and aiokafka name alike.

    `token_provider` wraps an OAUTHBEARER token in the library's provider class.
    """
    security = json.loads(sys.argv[2])
    if not security:
        return {}
    context = ssl.create_default_context(cafile=security["caFile"])
    if certificate := security.get("certificate"):
        context.load_cert_chain(certificate["certFile"], certificate["keyFile"])
    sasl = security.get("sasl")
    if sasl is None:
        return {"security_protocol": "SSL", "ssl_context": context}
    options = {"security_protocol": "SASL_SSL", "ssl_context": context, "sasl_mechanism": sasl["mechanism"]}
    if sasl["mechanism"] == "OAUTHBEARER":
        return {**options, "sasl_oauth_token_provider": token_provider(sasl["token"])}
    return {**options, "sasl_plain_username": sasl["username"], "sasl_plain_password": sasl["password"]}


def encoded(value):
    return None if value is None else value.encode()


def text(value):
    return None if value is None else value.decode()


class Member:
    """A group member that consumes in a background thread until the adapter exits."""

    current = None

    def __init__(self, consumer, values_of):
        """`values_of` polls the consumer briefly and returns the values that it received."""
        self.consumer, self.values_of = consumer, values_of
        self.partitions, self.values, self.error, self.is_stopped = [], [], None, False
        self.thread = threading.Thread(target=self.read, daemon=True)
        self.thread.start()
        Member.current = self

    def read(self):
        try:
            while not self.is_stopped:
                self.values += self.values_of(self.consumer)
                self.partitions = [assigned.partition for assigned in self.consumer.assignment()]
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
            Member.current.is_stopped = True
            Member.current.thread.join()


def serve(operations):
    """Handles one request per line of stdin, and leaves the group at the end of the input."""
    for line in sys.stdin:
        print(json.dumps(handle(operations, json.loads(line))), flush=True)
    Member.leave()


def handle(operations, request):
    name = request.pop("operation")
    if name not in operations:
        return {"untested": f"The adapter does not implement {name}."}
    try:
        return {"result": operations[name](**request)}
    except Unsupported as error:
        return {"unsupported": str(error)}
    except Exception as error:
        return {"error": f"{type(error).__name__}: {error}"}
