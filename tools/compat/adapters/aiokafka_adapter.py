"""The adapter for aiokafka. It implements the operations of src/adapter.ts."""

import asyncio
import sys
import threading
from contextlib import asynccontextmanager

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.abc import AbstractTokenProvider
from aiokafka.admin import AIOKafkaAdminClient, NewPartitions, NewTopic, RecordsToDelete
from aiokafka.admin.config_resource import ConfigResource, ConfigResourceType
from aiokafka.errors import for_code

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


class FixedToken(AbstractTokenProvider):
    def __init__(self, value):
        self.value = value

    async def token(self):
        return self.value


bootstrap = {"bootstrap_servers": sys.argv[1].split(","), **security_options(FixedToken)}
loop = asyncio.new_event_loop()
threading.Thread(target=loop.run_forever, daemon=True).start()


def run(coroutine):
    return asyncio.run_coroutine_threadsafe(coroutine, loop).result()


def blocking(function):
    return lambda **arguments: run(function(**arguments))


@asynccontextmanager
async def admin_client():
    admin = AIOKafkaAdminClient(**bootstrap)
    await admin.start()
    try:
        yield admin
    finally:
        await admin.close()


def raise_topic_errors(results):
    """aiokafka returns the error codes of some admin requests instead of raising them."""
    for topic, code, *_ in results:
        if code != 0:
            raise for_code(code)(topic)


async def produce(topic, records, codec, acks):
    async with AIOKafkaProducer(
        **bootstrap,
        compression_type=None if codec == "none" else codec,
        acks=acks,
        enable_idempotence=acks == "all",
    ) as producer:
        deliveries = []
        for record in records:
            headers = [(name, encoded(value)) for name, value in record.get("headers", {}).items()]
            key, value = encoded(record["key"]), encoded(record["value"])
            deliveries.append(await producer.send(topic, value, key, headers=headers))
        await asyncio.gather(*deliveries)


async def read(topic, partition, count, isolation="read_uncommitted", **start):
    topic_partition = TopicPartition(topic, partition)
    async with AIOKafkaConsumer(**bootstrap, isolation_level=isolation) as consumer:
        consumer.assign([topic_partition])
        offset = start["from"].get("offset")
        if offset is None:
            found = await consumer.offsets_for_times({topic_partition: start["from"]["timeMs"]})
            offset = found[topic_partition].offset
        consumer.seek(topic_partition, offset)
        messages = [await asyncio.wait_for(consumer.getone(), 30) for _ in range(count)]
    return [
        {
            "offset": message.offset,
            "key": text(message.key),
            "value": text(message.value),
            "headers": {name: text(value) for name, value in message.headers},
        }
        for message in messages
    ]


class BlockingConsumer:
    """Gives Member, which polls on a thread of its own, access to an asyncio consumer."""

    def __init__(self, consumer):
        self.consumer = consumer

    def values(self):
        batches = run(self.consumer.getmany(timeout_ms=100))
        return [text(message.value) for messages in batches.values() for message in messages]

    def assignment(self):
        return self.consumer.assignment()

    def close(self):
        run(self.consumer.stop())


async def join(group, topic, protocol, instance):
    if protocol != "classic":
        raise Unsupported(PROTOCOL_FEATURES[protocol])
    consumer = AIOKafkaConsumer(
        topic,
        **bootstrap,
        group_id=group,
        group_instance_id=instance,
        auto_offset_reset="earliest",
        session_timeout_ms=SESSION_TIMEOUT_MS,
        heartbeat_interval_ms=HEARTBEAT_INTERVAL_MS,
    )
    await consumer.start()
    Member(BlockingConsumer(consumer), BlockingConsumer.values)


async def commit(group, topic, offset):
    async with AIOKafkaConsumer(
        topic, **bootstrap, group_id=group, enable_auto_commit=False, auto_offset_reset="earliest"
    ) as consumer:
        await consumer.getone()
        await consumer.commit({TopicPartition(topic, 0): offset})


transactional = None


async def begin_transaction(transactionalId):
    global transactional
    if transactional is None:
        transactional = AIOKafkaProducer(**bootstrap, transactional_id=transactionalId)
        await transactional.start()
    await transactional.begin_transaction()


async def send_in_transaction(topic, records):
    for record in records:
        await transactional.send_and_wait(topic, encoded(record["value"]), encoded(record["key"]))


async def end_transaction(result):
    await getattr(transactional, f"{result}_transaction")()


async def transform(transactionalId, group, input, count, topic, result):
    async with AIOKafkaConsumer(
        input,
        **bootstrap,
        group_id=group,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        isolation_level="read_committed",
    ) as consumer:
        await begin_transaction(transactionalId)
        for _ in range(count):
            message = await consumer.getone()
            await transactional.send(topic, message.value, message.key)
        positions = {TopicPartition(input, 0): message.offset + 1}
        await transactional.send_offsets_to_transaction(positions, group)
        await end_transaction(result)


async def lag(group, topic):
    async with admin_client() as admin:
        committed = await admin.list_consumer_group_offsets(group)
    return (await offsets(topic, 0))["latest"] - committed[TopicPartition(topic, 0)].offset


async def offsets(topic, partition):
    topic_partition = TopicPartition(topic, partition)
    async with AIOKafkaConsumer(**bootstrap) as consumer:
        earliest = await consumer.beginning_offsets([topic_partition])
        latest = await consumer.end_offsets([topic_partition])
    return {"earliest": earliest[topic_partition], "latest": latest[topic_partition]}


async def create_topic(topic, partitions, replicationFactor):
    async with admin_client() as admin:
        response = await admin.create_topics([NewTopic(topic, partitions, replicationFactor)])
    raise_topic_errors(response.topic_errors)


async def delete_topic(topic):
    async with admin_client() as admin:
        response = await admin.delete_topics([topic])
    raise_topic_errors(response.topic_error_codes)


async def add_partitions(topic, partitions):
    async with admin_client() as admin:
        await admin.create_partitions({topic: NewPartitions(partitions)})


async def count_partitions(topic):
    async with admin_client() as admin:
        return len((await admin.describe_topics([topic]))[0]["partitions"])


async def delete_records(topic, partition, offset):
    async with admin_client() as admin:
        await admin.delete_records({TopicPartition(topic, partition): RecordsToDelete(offset)})


async def set_config(topic, name, value):
    async with admin_client() as admin:
        await admin.alter_configs([ConfigResource(ConfigResourceType.TOPIC, topic, {name: value})])


async def get_config(topic, name):
    async with admin_client() as admin:
        [response] = await admin.describe_configs([ConfigResource(ConfigResourceType.TOPIC, topic)])
    *_, entries = response.resources[0]
    return next(value for key, value, *_ in entries if key == name)


async def list_brokers():
    async with admin_client() as admin:
        return [broker["node_id"] for broker in (await admin.describe_cluster())["brokers"]]


serve(
    {
        "produce": blocking(produce),
        "read": blocking(read),
        "offsets": blocking(offsets),
        "createTopic": blocking(create_topic),
        "deleteTopic": blocking(delete_topic),
        "addPartitions": blocking(add_partitions),
        "countPartitions": blocking(count_partitions),
        "deleteRecords": blocking(delete_records),
        "setConfig": blocking(set_config),
        "getConfig": blocking(get_config),
        "join": blocking(join),
        "commit": blocking(commit),
        "lag": blocking(lag),
        "beginTransaction": blocking(begin_transaction),
        "sendInTransaction": blocking(send_in_transaction),
        "endTransaction": blocking(end_transaction),
        "transform": blocking(transform),
        "progress": Member.progress,
        "listBrokers": blocking(list_brokers),
    }
)
