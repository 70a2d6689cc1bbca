import sys

from kafka import KafkaConsumer, TopicPartition

servers, topic = sys.argv[1:]
consumer = KafkaConsumer(bootstrap_servers=servers.split(","))
partition = TopicPartition(topic, 0)
consumer.assign([partition])
consumer.seek(partition, 20)
print(next(consumer).value.decode())
consumer.seek_to_beginning(partition)
print(next(consumer).value.decode())
consumer.close()
