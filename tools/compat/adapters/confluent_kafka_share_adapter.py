"""The adapter for ShareConsumer. It implements the operations of src/share/consumer.ts."""

import sys

from adapter_protocol import Unsupported, serve, text
from confluent_kafka import AcknowledgeType, KafkaException, ShareConsumer

RENEW = 4

consumer = None
held = []


def leave():
    if consumer is not None:
        consumer.close()


def join(group, topic, mode, count=None):
    global consumer
    if count is not None:
        raise Unsupported("the record_limit mode")
    leave()
    settings = {"bootstrap.servers": sys.argv[1], "group.id": group}
    consumer = ShareConsumer({**settings, "share.acknowledgement.mode": mode})
    consumer.subscribe([topic])


def poll():
    held[:] = consumer.poll(1.0)
    for each in held:
        if each.error():
            raise KafkaException(each.error())
    return [{"value": text(each.value()), "deliveryCount": each.delivery_count()} for each in held]


def acknowledge(types):
    if RENEW in types and not hasattr(AcknowledgeType, "RENEW"):
        raise Unsupported("lock renewal")
    for message, number in zip(held, types):
        consumer.acknowledge(message, AcknowledgeType(number))
    return [str(error) for error in consumer.commit_sync().values() if error is not None]


serve({"join": join, "poll": poll, "acknowledge": acknowledge})
leave()
