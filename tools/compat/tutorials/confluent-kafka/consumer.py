import sys

from confluent_kafka import Consumer, KafkaException

servers, topic, group = sys.argv[1:]
consumer = Consumer(
    {"bootstrap.servers": servers, "group.id": group, "auto.offset.reset": "earliest"}
)
consumer.subscribe([topic])
while True:
    message = consumer.poll(1.0)
    if message is None:
        continue
    if message.error():
        raise KafkaException(message.error())
    print(f"{message.partition()}: {message.value().decode()}")
