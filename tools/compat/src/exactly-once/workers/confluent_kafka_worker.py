"""Copies records in transactions, with the error handling that librdkafka's manual prescribes."""

import faulthandler
import os
import sys
import threading
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer, TopicPartition

WORK_SECONDS = 0.05
BATCH_MAX = 1000
STUCK_SECONDS = 15

bootstrap, transactional_id = sys.argv[1:]
batch = []


def exit_with_parent():
    sys.stdin.read()
    os._exit(0)


def retrying(call, *arguments):
    """Repeats a call for as long as its error is retriable."""
    while True:
        try:
            return call(*arguments)
        except KafkaException as failure:
            if not failure.args[0].retriable():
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
    # send_offsets_to_transaction can hang, whatever its timeout, once the group coordinator has
    # been missing from a metadata response (librdkafka issue 5511). This watchdog then exits.
    faulthandler.dump_traceback_later(STUCK_SECONDS, exit=True)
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
