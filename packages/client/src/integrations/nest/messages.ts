import type { KafkaMessage, Message } from "@nestjs/microservices/external/kafka.interface.js";
import type { Bytes, ConsumedRecord, OutgoingRecord } from "../../index.ts";

// Converts between the SDK's records and kafkajs's messages, which Nest and its applications use.

/** A header that occurs more than once becomes an array. */
export function toMessage(record: ConsumedRecord<unknown, unknown>): KafkaMessage {
  const headers = [...Map.groupBy(record.headers, ([name]) => name)].map(([name, entries]) => {
    const values = entries.map(([, value]) => toBuffer(value));
    return [name, values.length === 1 ? values[0] : values];
  });
  return {
    key: toBuffer(record.rawKey),
    value: toBuffer(record.rawValue),
    headers: Object.fromEntries(headers),
    offset: String(record.offset),
    timestamp: String(record.timestampMs),
    attributes: 0,
  };
}

export function toRecord({ key, value, headers, partition, timestamp }: Message): OutgoingRecord {
  return {
    key: toBytes(key),
    value: toBytes(value),
    headers: Object.entries(headers ?? {}).flatMap(([name, values]) =>
      [values].flat().map((each) => [name, toBytes(each)] as const),
    ),
    partition: partition ?? undefined,
    timestampMs: timestamp ? Number(timestamp) : undefined,
  };
}

function toBuffer(bytes: Uint8Array | null): Buffer | null {
  return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

function toBytes(value: Bytes | number | null | undefined): Bytes | null {
  if (value === undefined || value === null) return null;
  return value instanceof Uint8Array ? value : String(value);
}
