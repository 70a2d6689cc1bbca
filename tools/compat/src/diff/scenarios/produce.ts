import {
  attributesAtByte,
  baseOffsetAtByte,
  batchOverheadBytes,
  compressionCodecs,
  controlBit,
  lastOffsetDeltaAtByte,
  logAppendTimeBit,
  magicAtByte,
  maxTimestampAtByte,
  recordCountAtByte,
  transactionalBit,
} from "@sordini/records";
import { apis } from "@sordini/wire";
import { baseTimeMs, batch } from "../batches.ts";
import {
  createProducerId,
  createTopic,
  fetchRequest,
  initProducerRequest,
  listOffsetsRequest,
  produceRequest,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";

const hourMs = 3_600_000;

/** Valid and invalid record batches, and what a consumer reads afterwards. */
export const batches: Scenario = {
  name: "batches",
  async run(session) {
    for (const [label, records] of Object.entries(unusualBatches())) {
      await produceAndFetch(session, { label, records });
    }
    const topic = await createTopic(session);
    for (const codec of compressionCodecs) {
      const request = produceRequest(topic, batch(["a", "b"], { codec }));
      await session.compareVersions(apis.produce, { label: codec, since: 6, until: 7 }, request);
    }
    await session.compareVersions(apis.fetch, "all codecs", fetchRequest(topic));
    const late = { value: "late", timestamp: baseTimeMs + 48 * hourMs };
    const byConfig: readonly [Record<string, string>, Uint8Array][] = [
      [{ "cleanup.policy": "compact" }, batch(["a", { value: "no key" }])],
      [{ "max.message.bytes": "100" }, batch([{ value: "x".repeat(100) }])],
      [{ "message.timestamp.type": "LogAppendTime" }, batch(["a", late])],
      [{ "message.timestamp.before.max.ms": "1000" }, batch(["a"])],
      [{ "message.timestamp.after.max.ms": "1000" }, batch(["a", late])],
      [{ "min.insync.replicas": "2" }, batch(["a"])],
      [{ "compression.type": "gzip" }, batch(["a"])],
      [{ "compression.type": "uncompressed" }, batch(["a"], { codec: "gzip" })],
      [{ "segment.bytes": "1048576", "max.message.bytes": "3000000" }, largeBatch(1_100_000)],
    ];
    for (const [configs, records] of byConfig) {
      const label = Object.entries(configs).flat().join(" ");
      await produceAndFetch(session, { label, records, configs });
    }
  },
};

/** Sequence numbers and epochs of an idempotent producer. */
export const idempotence: Scenario = {
  name: "idempotence",
  async run(session) {
    const topic = await createTopic(session);
    const id = await createProducerId(session);
    const produce = (label: string, epoch: number, baseSequence: number) => {
      const records = batch([`${epoch}-${baseSequence}`], {
        producer: { id, epoch, baseSequence },
      });
      return session.compare(apis.produce, label, produceRequest(topic, records));
    };
    await produce("first batch", 0, 0);
    await produce("retry", 0, 0);
    await produce("gap", 0, 2);
    await Promise.all([1, 2, 3, 4, 5].map((next) => produce(`pipelined ${next}`, 0, next)));
    await produce("retry of the fifth last batch", 0, 1);
    await produce("retry of the sixth last batch", 0, 0);
    await produce("new epoch that does not start at 0", 1, 6);
    await produce("new epoch", 1, 0);
    await produce("old epoch", 0, 6);
    await produce("negative sequence", 1, -1);
    await produce("negative epoch", -1, 0);
    await session.compare(apis.fetch, "what was stored", fetchRequest(topic));
    const bump = { ...initProducerRequest, producerId: id, producerEpoch: 1 };
    await session.compareVersions(apis.initProducerId, { label: "bump", since: 3 }, bump);

    const producer = { id: await createProducerId(session), epoch: 0, baseSequence: 7 };
    const late = batch(["a"], { producer });
    await session.compare(apis.produce, "new producer at sequence 7", produceRequest(topic, late));
    const empty = produceRequest(await createTopic(session), late);
    await session.compare(apis.produce, "new producer at sequence 7 in an empty log", empty);
  },
};

/** Produce requests without a response. */
export const acksZero: Scenario = {
  name: "acks-zero",
  async run(session) {
    const topic = await createTopic(session);
    session.sendOneWay(apis.produce, { ...produceRequest(topic, batch(["a"])), acks: 0 });
    await session.compare(apis.produce, "after acks=0", produceRequest(topic, batch(["b"])));
    await session.compare(apis.listOffsets, "after acks=0", listOffsetsRequest(topic));
  },
};

async function produceAndFetch(
  session: Session,
  test: { label: string; records: Uint8Array; configs?: Record<string, string> },
): Promise<void> {
  const { label, records, configs = {} } = test;
  const topic = await createTopic(session, { configs });
  await session.compare(apis.produce, label, produceRequest(topic, records));
  await session.compare(apis.fetch, `after ${label}`, fetchRequest(topic));
}

function unusualBatches(): Record<string, Uint8Array> {
  const valid = batch(["a", "b"]);
  const edited = (edit: (view: DataView) => void) => batch(["a", "b"], { edit });
  const withAttributes = (bits: number) => edited((view) => view.setInt16(attributesAtByte, bits));
  const at = (timestamp: number) => batch([{ value: "a", timestamp }]);
  return {
    "null key and value": batch([{ key: null, value: null }]),
    "empty key and value": batch([{ key: "", value: "" }]),
    headers: batch([{ value: "a", headers: [{ key: "", value: null }] }]),
    "no timestamp": at(-1),
    "timestamp two days ahead": at(baseTimeMs + 48 * hourMs),
    "two batches": Buffer.concat([valid, valid]),
    "wrong CRC": valid.with(valid.length - 2, 0x7a),
    "truncated batch": valid.subarray(0, -1),
    "truncated header": valid.subarray(0, batchOverheadBytes - 20),
    "trailing bytes": Buffer.concat([valid, Buffer.alloc(3)]),
    "magic 1": edited((view) => view.setInt8(magicAtByte, 1)),
    "magic 3": edited((view) => view.setInt8(magicAtByte, 3)),
    "base offset 5": edited((view) => view.setBigInt64(baseOffsetAtByte, 5n)),
    "record count 0": edited((view) => view.setInt32(recordCountAtByte, 0)),
    "record count too high": edited((view) => view.setInt32(recordCountAtByte, 3)),
    "last offset delta too high": edited((view) => view.setInt32(lastOffsetDeltaAtByte, 5)),
    "max timestamp -1": edited((view) => view.setBigInt64(maxTimestampAtByte, -1n)),
    "control bit": withAttributes(controlBit),
    "transactional bit": withAttributes(transactionalBit),
    "log append time bit": withAttributes(logAppendTimeBit),
    "unknown codec": withAttributes(7),
    "gzip bit without gzip": withAttributes(1),
    "exactly max.message.bytes": largeBatch(1_048_588),
    "one byte above max.message.bytes": largeBatch(1_048_589),
  };
}

function largeBatch(sizeBytes: number): Uint8Array {
  const overhead = batch([{ value: new Uint8Array(sizeBytes) }]).length - sizeBytes;
  return batch([{ value: new Uint8Array(sizeBytes - overhead) }]);
}
