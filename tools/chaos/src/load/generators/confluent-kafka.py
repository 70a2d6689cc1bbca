"""Reads records from stdin as JSON lines, produces them, and prints the result of each."""

import json
import sys
import threading

from confluent_kafka import Producer, version

security, bootstrap, client_id, topic = sys.argv[1:]
producer = Producer(
    {
        "bootstrap.servers": bootstrap,
        "client.id": client_id,
        "enable.idempotence": True,
        **json.loads(security),
    }
)


def emit(**fields):
    sys.stdout.write(json.dumps(fields) + "\n")


def poll_forever():
    while True:
        producer.poll(0.1)


def on_delivery(number):
    def report_delivery(error, message):
        if error is None:
            emit(id=number, partition=message.partition(), offset=message.offset())
        else:
            emit(id=number, error=error.str())

    return report_delivery


threading.Thread(target=poll_forever, daemon=True).start()
emit(ready=version()[0])
for line in sys.stdin:
    record = json.loads(line)
    routing = {} if record.get("partition") is None else {"partition": record["partition"]}
    producer.produce(
        topic,
        key=record["key"],
        value=record["value"],
        headers=record.get("headers"),
        on_delivery=on_delivery(record["id"]),
        **routing,
    )
producer.flush()
