import { ByteWriter, MalformedError } from "@sordini/base";
import { expect, test } from "vitest";
import {
  describeTransaction,
  listTransactions,
  partitionsPerTransactionMax,
  pendingMarkersOf,
  type TransactionRecord,
  transactionStateMachine as machine,
} from "../../src/transactions/index.ts";
import { Coordinator, imageOf } from "./coordinator.ts";

// These bytes are written by hand from Kafka's TransactionLogKey and TransactionLogValue.

const fromHex = (...fields: string[]) =>
  new Uint8Array(Buffer.from(fields.join("").replaceAll(" ", ""), "hex"));

const key = fromHex("0000", "0001", "74");

/** A commit of producer 7 that has exhausted its epochs, and whose successor is producer 9. */
const preparedValue = fromHex(
  "0001", // version
  "0000000000000007", // producer id
  "7fff", // epoch
  "0000ea60", // timeout
  "02", // PrepareCommit
  "02 0261 02 00000003 00", // partition a-3
  "00000000000007d0", // last update
  "00000000000003e8", // start
  "03", // tagged fields
  "0108 0000000000000009", // next producer id
  "0202 0002", // client transaction version
  "0302 0000", // next epoch
);

const init = {
  kind: "initProducer",
  transactionalId: "t",
  transactionTimeoutMs: 60_000,
  known: null,
  hasSession: false,
} as const;

test("a value of version 1 is read and written as Kafka does", () => {
  const record = machine.decodeRecord({ key, value: preparedValue });
  expect(record.metadata).toMatchObject({ producerId: 9, producerEpoch: 0, previousProducerId: 7 });
  expect(pendingMarkersOf(imageOf([record]), "t")).toMatchObject({
    producerId: 7,
    producerEpoch: 32_767,
    result: "commit",
    version: 2,
    partitions: [{ topic: "a", partition: 3 }],
  });
  const encoded = machine.encodeRecord(record);
  expect([...encoded.key]).toEqual([...key]);
  expect([...(encoded.value ?? [])]).toEqual([...preparedValue]);
});

test("the producer id and epoch from before an expiry survive encoding", () => {
  const coordinator = new Coordinator();
  coordinator.run({ ...init, known: { producerId: 7, producerEpoch: 3 } });
  const record = coordinator.log.at(-1) as TransactionRecord;
  expect(record.metadata).toMatchObject({ previousProducerId: 7, previousProducerEpoch: 3 });
  expect(machine.decodeRecord(machine.encodeRecord(record))).toEqual(record);
});

test("a value of version 0 is read", () => {
  const value = fromHex(
    "0000 0000000000000007 0004 0000ea60 01",
    "00000001 000161 00000001 00000003",
    "00000000000007d0 00000000000003e8",
  );
  const image = imageOf([machine.decodeRecord({ key, value })]);
  const description = {
    transactionalId: "t",
    producerId: 7,
    producerEpoch: 4,
    state: "Ongoing",
    transactionTimeoutMs: 60_000,
    startedAtMs: 1_000,
    partitions: [{ topic: "a", partition: 3 }],
  };
  expect(describeTransaction(image, "t")).toEqual(description);
  expect(listTransactions(image)).toEqual([description]);
  expect(describeTransaction(image, "u")).toMatchObject({ error: "TRANSACTIONAL_ID_NOT_FOUND" });
});

test("an unknown key type, value version or state is malformed, not skipped", () => {
  const otherKey = new ByteWriter().int16(1).int16(0).written;
  expect(() => machine.decodeRecord({ key: otherKey, value: null })).toThrow(MalformedError);
  for (const value of [preparedValue.with(1, 2), preparedValue.with(16, 9)]) {
    expect(() => machine.decodeRecord({ key, value })).toThrow(MalformedError);
  }
});

test("the largest transaction fits in a batch, and one more partition is refused", () => {
  const coordinator = new Coordinator();
  coordinator.run(init);
  const producer = { transactionalId: "t", producerId: 1, producerEpoch: 0, connection: "a" };
  const partitions = Array.from({ length: partitionsPerTransactionMax }, (_, i) => {
    return { topic: String(i).padEnd(249, "x"), partition: 0 };
  });
  coordinator.run({ kind: "addPartitions", ...producer, partitions });
  const record = coordinator.log.at(-1) as TransactionRecord;
  expect(record.metadata?.partitions).toHaveLength(partitionsPerTransactionMax);
  expect(machine.encodeRecord(record).value?.length).toBeLessThan(2_600_000);

  const extra = [{ topic: "extra", partition: 0 }];
  const refused = coordinator.run({ kind: "addPartitions", ...producer, partitions: extra });
  expect(refused).toMatchObject({ error: "TRANSACTION_ABORTABLE" });
  expect(coordinator.log.at(-1)).toBe(record);
});

test("a change to one of 100,000 ids shares almost all of the state with its predecessor", () => {
  const coordinator = new Coordinator();
  coordinator.run(init);
  const metadata = coordinator.metadataOf("t") ?? null;
  for (let i = 1; i < 100_000; i++) coordinator.log.push({ transactionalId: `t${i}`, metadata });
  coordinator.takeOver();
  const before = coordinator.state;
  coordinator.run(init);
  const after = coordinator.state;
  expect(after.image.ids.size).toBe(100_000);
  expect(countNewObjects(before, after)).toBeLessThan(40);
});

/** Counts the objects of `after` that are not in the same position in `before`. */
function countNewObjects(before: unknown, after: unknown): number {
  if (before === after || typeof after !== "object" || after === null) return 0;
  const previous = (before ?? {}) as Record<string, unknown>;
  const children = Object.entries(after);
  return children.reduce((sum, [name, child]) => sum + countNewObjects(previous[name], child), 1);
}
