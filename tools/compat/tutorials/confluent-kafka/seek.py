import sys

from confluent_kafka import OFFSET_BEGINNING, Consumer, TopicPartition

servers, topic = sys.argv[1:]
consumer = Consumer({"bootstrap.servers": servers, "group.id": "seeking"})
consumer.assign([TopicPartition(topic, 0, 20)])
print(consumer.poll().value().decode())
consumer.seek(TopicPartition(topic, 0, OFFSET_BEGINNING))
print(consumer.poll().value().decode())
consumer.close()
