"""Sends what it is told, one JSON object a line, and prints what became of each record."""

import json
import sys
import threading

from confluent_kafka import Producer, version

bootstrap, client_id, topic = sys.argv[1:]
producer = Producer(
    {"bootstrap.servers": bootstrap, "client.id": client_id, "enable.idempotence": True}
)


def tell(**what):
    sys.stdout.write(json.dumps(what) + "\n")


def serve():
    while True:
        producer.poll(0.1)


def on_delivery(number):
    def tell_about(error, message):
        if error is None:
            tell(id=number, partition=message.partition(), offset=message.offset())
        else:
            tell(id=number, error=error.str())

    return tell_about


threading.Thread(target=serve, daemon=True).start()
tell(ready=version()[0])
for line in sys.stdin:
    record = json.loads(line)
    place = {} if record.get("partition") is None else {"partition": record["partition"]}
    producer.produce(
        topic,
        key=record["key"],
        value=record["value"],
        headers=record.get("headers"),
        on_delivery=on_delivery(record["id"]),
        **place,
    )
producer.flush()
