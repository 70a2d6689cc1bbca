"""A member of a group of either protocol, with synchronous commits; see catalogue.ts."""

import json
import struct
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaError, KafkaException

protocol, options = sys.argv[1], json.loads(sys.argv[2])


def report(kind, **what):
    line = {"kind": kind, **what, "atMs": time.time_ns() // 1_000_000}
    sys.stdout.write(json.dumps(line) + "\n")


def epoch():
    """The generation or member epoch, which only the group metadata for transactions has."""
    magic, number = struct.unpack_from("=7si", consumer.consumer_group_metadata())
    assert magic == b"CGMDv2:", f"librdkafka writes its group metadata as {magic} now"
    return number


def on_assign(_, places):
    report("assigned", partitions=[place.partition for place in places], epoch=epoch())


def on_revoke(_, places):
    commit()
    on_lost(_, places)


def on_lost(_, places):
    report("released", partitions=[place.partition for place in places])


def commit():
    """Of all that `poll` has returned. After a failure the next one makes up for it."""
    try:
        for place in consumer.commit(asynchronous=False):
            if place.error is None and place.offset >= 0:
                report("committed", partition=place.partition, offset=place.offset)
    except KafkaException as failure:
        if failure.args[0].code() != KafkaError._NO_OFFSET:
            report("error", message=str(failure))


config = {
    "bootstrap.servers": options["bootstrap"],
    "group.id": options["group"],
    "group.protocol": protocol,
    "auto.offset.reset": "earliest",
    # librdkafka retries a failed automatic commit after later ones have succeeded
    # (rd_kafka_cgrp_defer_offset_commit), and so moves its own offsets back.
    "enable.auto.commit": False,
    # The default of 10 s fits sessions of 45 s, and outlasts these.
    "reconnect.backoff.max.ms": options["heartbeatIntervalMs"],
}
if protocol == "classic":
    config["session.timeout.ms"] = options["sessionTimeoutMs"]
    config["heartbeat.interval.ms"] = options["heartbeatIntervalMs"]
consumer = Consumer(config)
consumer.subscribe([options["topic"]], on_assign=on_assign, on_revoke=on_revoke, on_lost=on_lost)

stdin = threading.Thread(target=sys.stdin.read, daemon=True)
stdin.start()
commit_at = 0
while stdin.is_alive():
    if time.monotonic() >= commit_at:
        commit()
        commit_at = time.monotonic() + options["commitIntervalMs"] / 1000
    message = consumer.poll(0.1)
    if message is None:
        continue
    if message.error() is None:
        report("processed", partition=message.partition(), offsets=[message.offset()])
    elif message.error().fatal():
        raise KafkaException(message.error())
    else:
        report("error", message=message.error().str())
consumer.close()
