"""The adapter for kafka-python. It implements the operations of src/adapter.ts.

It also runs with version 2.0.2 of 2020, which is still widely installed. That version has no
idempotence, transactions, static membership, cooperative rebalancing or DeleteRecords, and it does
not retry.
"""

import signal
import sys

import kafka
from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.admin import ConfigResource, ConfigResourceType, KafkaAdminClient, NewPartitions, NewTopic
from kafka.coordinator.assignors.range import RangePartitionAssignor

from adapter_protocol import (
    HEARTBEAT_INTERVAL_MS,
    PROTOCOL_FEATURES,
    SESSION_TIMEOUT_MS,
    Member,
    Unsupported,
    security_options,
    serve,
    encoded,
    text,
)

IS_LEGACY = kafka.__version__ == "2.0.2"

if IS_LEGACY:
    from kafka.oauth import AbstractTokenProvider
else:
    from kafka.net.sasl.oauth import AbstractTokenProvider


class FixedToken(AbstractTokenProvider):
    def __init__(self, value):
        self.value = value

    def token(self):
        return self.value


bootstrap = {"bootstrap_servers": sys.argv[1].split(","), **security_options(FixedToken)}
admin = KafkaAdminClient(**bootstrap)


def produce(topic, records, codec, acks):
    compression = None if codec == "none" else codec
    idempotence = {} if IS_LEGACY else {"enable_idempotence": acks == "all"}
    producer = KafkaProducer(**bootstrap, **idempotence, compression_type=compression, acks=acks)
    sent = [
        producer.send(
            topic,
            key=encoded(record["key"]),
            value=encoded(record["value"]),
            headers=[(name, encoded(value)) for name, value in record.get("headers", {}).items()],
        )
        for record in records
    ]
    producer.flush(120)
    for future in sent:
        future.get(30)
    producer.close()


def read(topic, partition, count, isolation=None, **start):
    if IS_LEGACY and isolation is not None:
        raise Unsupported("transactions")
    isolation_level = {} if isolation is None else {"isolation_level": isolation}
    consumer = KafkaConsumer(**bootstrap, **isolation_level, consumer_timeout_ms=30_000)
    topic_partition = TopicPartition(topic, partition)
    offset = start["from"].get("offset")
    if offset is None:
        timestamps = {topic_partition: start["from"]["timeMs"]}
        offset = consumer.offsets_for_times(timestamps)[topic_partition].offset
    consumer.assign([topic_partition])
    consumer.seek(topic_partition, offset)
    found = []
    for message in consumer:
        headers = {name: text(value) for name, value in message.headers}
        record = {"offset": message.offset, "key": text(message.key), "headers": headers}
        found.append({**record, "value": text(message.value)})
        if len(found) == count:
            break
    consumer.close()
    if len(found) < count:
        raise RuntimeError(f"Received only {len(found)} of {count} records")
    return found


assignors = {"classic": RangePartitionAssignor}
if not IS_LEGACY:
    from kafka.coordinator.assignors.cooperative_sticky import CooperativeStickyAssignor

    assignors["cooperative"] = CooperativeStickyAssignor


def join(group, topic, protocol, instance):
    if protocol not in assignors:
        raise Unsupported(PROTOCOL_FEATURES[protocol])
    if IS_LEGACY and instance is not None:
        raise Unsupported("static membership")
    static_membership = {} if instance is None else {"group_instance_id": instance}
    consumer = KafkaConsumer(
        topic,
        **bootstrap,
        **static_membership,
        group_id=group,
        partition_assignment_strategy=[assignors[protocol]],
        auto_offset_reset="earliest",
        session_timeout_ms=SESSION_TIMEOUT_MS,
        heartbeat_interval_ms=HEARTBEAT_INTERVAL_MS,
    )
    # Fetch the metadata first, because the client joins again if it learns the partitions later.
    # If a poll times out during that second join, version 3.0 stops its heartbeats for good.
    consumer.topics()
    Member(consumer, values_of)


def values_of(consumer):
    found = consumer.poll(timeout_ms=100)
    return [text(message.value) for messages in found.values() for message in messages]


def commit(group, topic, offset):
    consumer = KafkaConsumer(
        topic, **bootstrap, group_id=group, enable_auto_commit=False, auto_offset_reset="earliest"
    )
    next(consumer)
    position = OffsetAndMetadata(offset, "") if IS_LEGACY else OffsetAndMetadata(offset, "", -1)
    consumer.commit({TopicPartition(topic, 0): position})
    consumer.close()


transactional = None


def begin_transaction(transactionalId):
    global transactional
    if IS_LEGACY:
        raise Unsupported("transactions")
    if transactional is None:
        transactional = KafkaProducer(**bootstrap, transactional_id=transactionalId)
        transactional.init_transactions()
    transactional.begin_transaction()


def send_in_transaction(topic, records):
    sent = [
        transactional.send(topic, key=encoded(record["key"]), value=encoded(record["value"]))
        for record in records
    ]
    for future in sent:
        future.get(60)


def end_transaction(result):
    # The call has no timeout and can hang (see src/known-failures.ts). The alarm ends the process.
    signal.alarm(30)
    try:
        getattr(transactional, f"{result}_transaction")()
    finally:
        signal.alarm(0)


def transform(transactionalId, group, input, count, topic, result):
    begin_transaction(transactionalId)
    consumer = KafkaConsumer(
        input,
        **bootstrap,
        group_id=group,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        isolation_level="read_committed",
    )
    for _ in range(count):
        message = next(consumer)
        transactional.send(topic, key=message.key, value=message.value)
    positions = {TopicPartition(input, 0): OffsetAndMetadata(message.offset + 1, "", -1)}
    transactional.send_offsets_to_transaction(positions, consumer.group_metadata())
    end_transaction(result)
    consumer.close()


def lag(group, topic):
    consumer = KafkaConsumer(**bootstrap, group_id=group)
    committed = consumer.committed(TopicPartition(topic, 0))
    consumer.close()
    return offsets(topic, 0)["latest"] - committed


def offsets(topic, partition):
    consumer = KafkaConsumer(**bootstrap)
    topic_partition = TopicPartition(topic, partition)
    earliest = consumer.beginning_offsets([topic_partition])[topic_partition]
    latest = consumer.end_offsets([topic_partition])[topic_partition]
    consumer.close()
    return {"earliest": earliest, "latest": latest}


def create_topic(topic, partitions, replicationFactor):
    admin.create_topics([NewTopic(topic, partitions, replicationFactor)])


def topic_config(topic, **configs):
    return ConfigResource(ConfigResourceType.TOPIC, topic, **configs)


def delete_records(topic, partition, offset):
    if IS_LEGACY:
        raise Unsupported("DeleteRecords")
    admin.delete_records({TopicPartition(topic, partition): offset})


def list_brokers():
    id_field = "node_id" if IS_LEGACY else "broker_id"
    return [broker[id_field] for broker in admin.describe_cluster()["brokers"]]


def get_config(topic, name):
    if IS_LEGACY:
        [response] = admin.describe_configs([topic_config(topic)])
        *_, entries = response.resources[0]
        return next(value for key, value, *_ in entries if key == name)
    described = admin.describe_configs([topic_config(topic)], config_filter="all")
    return described["topic"][topic][name]["value"]


serve(
    {
        "produce": produce,
        "read": read,
        "offsets": offsets,
        "createTopic": create_topic,
        "deleteTopic": lambda topic: admin.delete_topics([topic]) and None,
        "addPartitions": lambda topic, partitions: admin.create_partitions(
            {topic: NewPartitions(partitions)}
        )
        and None,
        "countPartitions": lambda topic: len(admin.describe_topics([topic])[0]["partitions"]),
        "deleteRecords": delete_records,
        "setConfig": lambda topic, name, value: admin.alter_configs(
            [topic_config(topic, configs={name: value})]
        )
        and None,
        "getConfig": get_config,
        "join": join,
        "commit": commit,
        "lag": lag,
        "beginTransaction": begin_transaction,
        "sendInTransaction": send_in_transaction,
        "endTransaction": end_transaction,
        "transform": transform,
        "progress": Member.progress,
        "listBrokers": list_brokers,
    }
)
