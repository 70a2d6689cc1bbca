import sys

from confluent_kafka import Producer

servers, topic = sys.argv[1:]
producer = Producer({"bootstrap.servers": servers})
for number in range(30):
    producer.produce(topic, key=str(number), value=f"message {number}")
producer.flush()
