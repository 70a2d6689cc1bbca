import sys

from kafka import KafkaProducer

servers, topic = sys.argv[1:]
producer = KafkaProducer(bootstrap_servers=servers.split(","))
for number in range(30):
    producer.send(topic, key=str(number).encode(), value=f"message {number}".encode())
producer.flush()
