import { type NodeId, Prng } from "@sordini/base";
import { countsOf } from "@sordini/records";
import { expect, test } from "vitest";
import { committedRecordsOf, TransactionalTopic } from "./transactional-topic.ts";

/** Writes interleaved transactions with unique keys, and returns the committed records. */
async function writeHistory(topic: TransactionalTopic, rng: Prng): Promise<string[]> {
  let written: { record: string; openBy: number | null }[] = [];
  const end = async (id: number, result: "commit" | "abort") => {
    await topic.end(id, result);
    if (result === "abort") written = written.filter(({ openBy }) => openBy !== id);
    for (const each of written) if (each.openBy === id) each.openBy = null;
  };
  for (let i = 0; i < 150; i++) {
    const id = rng.uint32() % 3 || null;
    written.push({ record: `${i}=v`, openBy: id });
    await topic.write(id, `${i}=v`);
    if (id !== null && rng.uint32() % 7 === 0) await end(id, i % 2 ? "commit" : "abort");
  }
  await end(1, "abort");
  await end(2, "commit");
  return written.map(({ record }) => record);
}

function producersOn(topic: TransactionalTopic, id: NodeId) {
  return [1, 2].map((producerId) => {
    const { batches } = topic.partitionOn(id).producers!.table!.get(producerId)!;
    return batches.map((each) => [each.firstSequence, each.baseOffset]);
  });
}

test.each(["delete", "compact"])("a copied history is read correctly (%s)", async (policy) => {
  const topic = await TransactionalTopic.start([1, 2], {
    "cleanup.policy": policy,
    "index.interval.bytes": "300",
    "min.cleanable.dirty.ratio": "0.01",
    "min.insync.replicas": "1",
    "retention.ms": "-1",
    "segment.ms": "3000",
  });
  const rng = new Prng(1);
  await topic.cluster.shutdown(2);
  const committed = await writeHistory(topic, rng);
  const producers = producersOn(topic, 1);
  await topic.rejoin(2);
  await topic.cluster.time.advance(1000);
  await topic.cluster.shutdown(1);
  await topic.rejoin(1);
  expect(producersOn(topic, 2)).toEqual(producers);
  for (const id of [1, 2]) {
    let indexedReads = 0;
    for (const bytesMax of [1, 200, 1000, 1 << 20]) {
      const records: string[] = [];
      for (let offset = 0; offset < topic.logOn(id).logEnd;) {
        const fetched = await topic.fetch(id, { offset, bytesMax });
        const walked = countsOf({ recordSets: fetched.recordSets });
        expect(countsOf(fetched)).toEqual(walked);
        expect(walked.emptyBatches).toBe(0);
        expect(fetched.nextOffset).toBeGreaterThan(offset);
        if (fetched.counts !== undefined) indexedReads += 1;
        records.push(...committedRecordsOf(fetched));
        offset = fetched.nextOffset;
      }
      expect(records).toEqual(committed);
    }
    expect(indexedReads).toBeGreaterThan(0);
    const stored = await topic.logOn(id).read({ offset: 0, end: 150, bytesMax: 1 << 20 });
    expect(countsOf(stored).emptyBatches > 0).toBe(policy === "compact");
  }
});

test("batches that the leader stamps and recompresses match their index", async () => {
  const configs = { "message.timestamp.type": "LogAppendTime", "compression.type": "gzip" };
  const topic = await TransactionalTopic.start([1, 2], configs);
  for (const value of "abc") await topic.cluster.at(1).produce(topic.ref, [value]);
  await topic.end(7, "abort");
  for (const id of [1, 2]) {
    const { integrity, logEnd } = topic.logOn(id);
    const verified = integrity.verify({ segments: "all", pace: async () => true });
    await topic.cluster.time.advance(50);
    expect([logEnd, await verified, integrity.corruptRanges]).toEqual([4, true, []]);
  }
});
