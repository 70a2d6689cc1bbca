import sys

from kafka import KafkaConsumer

servers, topic, group = sys.argv[1:]
consumer = KafkaConsumer(
    topic, bootstrap_servers=servers.split(","), group_id=group, auto_offset_reset="earliest"
)
for message in consumer:
    print(f"{message.partition}: {message.value.decode()}")
