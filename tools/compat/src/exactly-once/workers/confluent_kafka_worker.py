"""Copies records in transactions, with the error handling that librdkafka's manual prescribes."""

import os
import sys
import threading
import time
import traceback

from confluent_kafka import (
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Producer,
    TopicPartition,
)

WORK_SECONDS = 0.05
BATCH_MAX = 1000
CALL_TIMEOUT_SECONDS = 10

bootstrap, transactional_id = sys.argv[1:]
batch = []


def exit_with_parent():
    sys.stdin.read()
    os._exit(0)


def exit_at_once(*error):
    """Skips the clients' destructors, which may wait for a request that is stuck."""
    traceback.print_exception(*error)
    os._exit(1)


def retrying(call, *arguments):
    """Repeats a call for as long as its error is retriable, but not after a timeout.

    send_offsets_to_transaction can hang for good once the group coordinator has been missing from
    a metadata response (librdkafka issue 5511). Only a new producer recovers from that.
    """
    while True:
        try:
            return call(*arguments, CALL_TIMEOUT_SECONDS)
        except KafkaException as failure:
            error = failure.args[0]
            if not error.retriable() or error.code() == KafkaError._TIMED_OUT:
                raise


def fill_batch():
    while len(batch) < BATCH_MAX:
        message = consumer.poll(0 if batch else 0.1)
        if message is None:
            return
        if message.error() is None:
            batch.append(message)
        elif message.error().fatal():
            raise KafkaException(message.error())


def copy_batch():
    producer.begin_transaction()
    for message in batch:
        producer.produce("output", message.value(), partition=message.partition())
    ends = {message.partition(): message.offset() + 1 for message in batch}
    offsets = [TopicPartition("input", partition, end) for partition, end in ends.items()]
    retrying(producer.send_offsets_to_transaction, offsets, consumer.consumer_group_metadata())
    time.sleep(WORK_SECONDS)
    retrying(producer.commit_transaction)


def rewind():
    for partition in consumer.committed(consumer.assignment()):
        if partition.error is not None:
            raise KafkaException(partition.error)
        if partition.offset < 0:
            partition.offset = OFFSET_BEGINNING
        consumer.seek(partition)


sys.excepthook = exit_at_once
threading.Thread(target=exit_with_parent, daemon=True).start()
# The default reconnect backoff of up to 10 s is longer than the session.
common = {"bootstrap.servers": bootstrap, "reconnect.backoff.max.ms": 1000, "log_level": 2}
producer = Producer(
    {**common, "transactional.id": transactional_id, "transaction.timeout.ms": 30_000}
)
retrying(producer.init_transactions)
consumer = Consumer(
    {
        **common,
        "group.id": "copy",
        "isolation.level": "read_committed",
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    }
)
# A rebalance revokes every partition, and the next owners start at the committed offsets.
consumer.subscribe(["input"], on_revoke=lambda *_: batch.clear())

while True:
    fill_batch()
    if not batch:
        continue
    try:
        copy_batch()
    except KafkaException as failure:
        if not failure.args[0].txn_requires_abort():
            raise
        print(failure, file=sys.stderr)
        retrying(producer.abort_transaction)
        rewind()
    batch.clear()
