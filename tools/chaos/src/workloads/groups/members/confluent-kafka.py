"""A group member for either group protocol, with synchronous commits. See catalogue.ts."""

import json
import struct
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaError, KafkaException

protocol, options = sys.argv[1], json.loads(sys.argv[2])


def report(kind, **fields):
    line = {"kind": kind, **fields, "atMs": time.time_ns() // 1_000_000}
    sys.stdout.write(json.dumps(line) + "\n")


def epoch():
    """Returns the generation or member epoch, which only the group metadata exposes."""
    magic, number = struct.unpack_from("=7si", consumer.consumer_group_metadata())
    assert magic == b"CGMDv2:", f"Unknown librdkafka group metadata format {magic}"
    return number


def on_assign(_, partitions):
    report("assigned", partitions=[each.partition for each in partitions], epoch=epoch())


def on_revoke(_, partitions):
    commit()
    on_lost(_, partitions)


def on_lost(_, partitions):
    report("released", partitions=[each.partition for each in partitions])


def commit():
    """Commits everything that `poll` has returned. If that fails, the next commit covers it."""
    try:
        for each in consumer.commit(asynchronous=False):
            if each.error is None and each.offset >= 0:
                report("committed", partition=each.partition, offset=each.offset)
    except KafkaException as failure:
        if failure.args[0].code() != KafkaError._NO_OFFSET:
            report("error", message=str(failure))


config = {
    "bootstrap.servers": options["bootstrap"],
    "group.id": options["group"],
    "group.protocol": protocol,
    "auto.offset.reset": "earliest",
    # librdkafka retries a failed automatic commit after later commits have succeeded
    # (rd_kafka_cgrp_defer_offset_commit), which moves its own offsets backwards.
    "enable.auto.commit": False,
    # The default of 10 s suits 45 s sessions, but is longer than the sessions used here.
    "reconnect.backoff.max.ms": options["heartbeatIntervalMs"],
    **options["librdkafkaSecurity"],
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
