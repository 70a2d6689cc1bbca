"""The adapter for confluent-kafka. It implements the operations of src/adapter.ts."""

import json
import sys
import time

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import (
    AdminClient,
    AlterConfigOpType,
    ConfigEntry,
    ConfigResource,
    NewPartitions,
    NewTopic,
    ResourceType,
)

from adapter_protocol import HEARTBEAT_INTERVAL_MS, SESSION_TIMEOUT_MS, Member, serve, text

bootstrap = {"bootstrap.servers": sys.argv[1], **json.loads(sys.argv[2])}
admin = AdminClient(bootstrap)


def only(futures):
    """Waits for the only future of an admin request and returns its result."""
    (future,) = futures.values()
    return future.result(timeout=30)


def produce(topic, records, codec, acks):
    errors = []

    def on_error(error):
        """librdkafka retries a failed login forever, and reports it only to this callback."""
        if error.code() == KafkaError._AUTHENTICATION:
            errors.append(str(error))

    idempotence = {"enable.idempotence": True} if acks == "all" else {}
    config = {"compression.type": codec, "acks": acks, "error_cb": on_error, **idempotence}
    producer = Producer({**bootstrap, **config})
    for record in records:
        while True:
            try:
                producer.produce(
                    topic,
                    key=record["key"],
                    value=record["value"],
                    headers=record.get("headers"),
                    on_delivery=lambda error, _: error and errors.append(str(error)),
                )
                break
            except BufferError:
                producer.poll(0.1)
        producer.poll(0)
    deadline = time.monotonic() + 120
    while len(producer) > 0 and not errors and time.monotonic() < deadline:
        producer.flush(1)
    if len(producer) > 0 or errors:
        raise RuntimeError(f"Some records were not delivered: {errors[:1]}")


def read(topic, partition, count, **start):
    """librdkafka reads committed records by default."""
    consumer = Consumer({**bootstrap, "group.id": "none", "enable.auto.commit": False})
    offset = start["from"].get("offset")
    if offset is None:
        query = TopicPartition(topic, partition, start["from"]["timeMs"])
        offset = consumer.offsets_for_times([query], timeout=30)[0].offset
    consumer.assign([TopicPartition(topic, partition, offset)])
    found = []
    while len(found) < count:
        message = consumer.poll(30)
        if message is None:
            raise RuntimeError(f"Received only {len(found)} of {count} records")
        if message.error():
            raise RuntimeError(str(message.error()))
        headers = {name: text(value) for name, value in message.headers() or []}
        record = {"offset": message.offset(), "key": text(message.key()), "headers": headers}
        found.append({**record, "value": text(message.value())})
    consumer.close()
    return found


def join(group, topic, protocol, instance):
    config = {**bootstrap, "group.id": group, "auto.offset.reset": "earliest"}
    if protocol == "consumer":
        config["group.protocol"] = "consumer"
    else:
        config["session.timeout.ms"] = SESSION_TIMEOUT_MS
        config["heartbeat.interval.ms"] = HEARTBEAT_INTERVAL_MS
    if protocol == "cooperative":
        config["partition.assignment.strategy"] = "cooperative-sticky"
    if instance is not None:
        config["group.instance.id"] = instance
    consumer = Consumer(config)
    consumer.subscribe([topic])
    Member(consumer, values_of)


def values_of(consumer):
    messages = consumer.consume(100, 0.1)
    return [text(message.value()) for message in messages if message.error() is None]


def commit(group, topic, offset):
    manual = {"enable.auto.commit": False, "auto.offset.reset": "earliest"}
    consumer = Consumer({**bootstrap, "group.id": group, **manual})
    consumer.subscribe([topic])
    consumer.poll()
    consumer.commit(offsets=[TopicPartition(topic, 0, offset)], asynchronous=False)
    consumer.close()


transactional = None


def begin_transaction(transactionalId):
    global transactional
    if transactional is None:
        transactional = Producer({**bootstrap, "transactional.id": transactionalId})
        transactional.init_transactions()
    transactional.begin_transaction()


def send_in_transaction(topic, records):
    for record in records:
        transactional.produce(topic, **record)
    transactional.flush()


def end_transaction(result):
    getattr(transactional, f"{result}_transaction")()


def transform(transactionalId, group, input, count, topic, result):
    manual = {"enable.auto.commit": False, "auto.offset.reset": "earliest"}
    consumer = Consumer({**bootstrap, "group.id": group, **manual})
    consumer.subscribe([input])
    messages = consumer.consume(count)
    begin_transaction(transactionalId)
    send_in_transaction(topic, [{"key": each.key(), "value": each.value()} for each in messages])
    positions = consumer.position(consumer.assignment())
    transactional.send_offsets_to_transaction(positions, consumer.consumer_group_metadata())
    end_transaction(result)
    consumer.close()


def lag(group, topic):
    consumer = Consumer({**bootstrap, "group.id": group})
    (committed,) = consumer.committed([TopicPartition(topic, 0)], timeout=30)
    consumer.close()
    return offsets(topic, 0)["latest"] - committed.offset


def offsets(topic, partition):
    consumer = Consumer({**bootstrap, "group.id": "none"})
    earliest, latest = consumer.get_watermark_offsets(TopicPartition(topic, partition), timeout=30)
    consumer.close()
    return {"earliest": earliest, "latest": latest}


def create_topic(topic, partitions, replicationFactor):
    only(admin.create_topics([NewTopic(topic, partitions, replicationFactor)]))


def set_config(topic, name, value):
    entry = ConfigEntry(name, value, incremental_operation=AlterConfigOpType.SET)
    resource = ConfigResource(ResourceType.TOPIC, topic, incremental_configs=[entry])
    only(admin.incremental_alter_configs([resource]))


serve(
    {
        "produce": produce,
        "read": read,
        "offsets": offsets,
        "createTopic": create_topic,
        "deleteTopic": lambda topic: only(admin.delete_topics([topic])),
        "addPartitions": lambda topic, partitions: only(
            admin.create_partitions([NewPartitions(topic, partitions)])
        ),
        "countPartitions": lambda topic: len(
            admin.list_topics(topic, timeout=30).topics[topic].partitions
        ),
        "deleteRecords": lambda topic, partition, offset: only(
            admin.delete_records([TopicPartition(topic, partition, offset)])
        )
        and None,
        "setConfig": set_config,
        "getConfig": lambda topic, name: only(
            admin.describe_configs([ConfigResource(ResourceType.TOPIC, topic)])
        )[name].value,
        "join": join,
        "commit": commit,
        "lag": lag,
        "beginTransaction": begin_transaction,
        "sendInTransaction": send_in_transaction,
        "endTransaction": end_transaction,
        "transform": transform,
        "progress": Member.progress,
        "listBrokers": lambda: list(admin.list_topics(timeout=30).brokers),
    }
)
