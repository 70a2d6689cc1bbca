"""Starts the image with Testcontainers' Kafka module, prints the container's id and its bootstrap
address, and removes the container when stdin closes."""

import sys

from testcontainers.community.kafka import KafkaContainer

kafka = KafkaContainer(sys.argv[1]).with_kraft()
try:
    kafka.start(timeout=300)  # The default of 30 seconds is too short for a busy build machine.
    print(kafka.get_wrapped_container().id, kafka.get_bootstrap_server(), flush=True)
    sys.stdin.read()
finally:
    kafka.stop()
