import { joinBytes } from "@sordini/base";
import { encodeProducers, ProducerTable } from "@sordini/replication";
import { expect, test } from "vitest";
import type { ClusterView } from "../../src/checkers/cluster-view.ts";
import { checkProducerState } from "../../src/checkers/producer-state.ts";
import { batchOf } from "../../src/workload/load-batches.ts";

const violation = { invariant: "I28" };

/** The state after one batch of two records from producer 7. */
function tableWith(baseSequence: number): ProducerTable {
  const table = new ProducerTable();
  const header = { producerId: 7, producerEpoch: 0, lastOffsetDelta: 1, baseOffset: 0 };
  table.replay({ ...header, baseSequence, codec: 0, recordsCrc: 0, maxTimestamp: 0 }, 0);
  return table;
}

function contentOf(table: ProducerTable): Uint8Array {
  return joinBytes([...encodeProducers(table.snapshot(), 0)]);
}

/** One replica whose log holds such a batch with sequence 3. */
function clusterOf(table: ProducerTable) {
  const batch = batchOf([1, 2], { producer: { id: 7, epoch: 0, baseSequence: 3 } });
  const log = {
    online: true,
    logStart: 0,
    logEnd: 2,
    read: () => ({ recordSets: [batch], nextOffset: 2 }),
    loadSnapshot: (): unknown => null,
  };
  const replica = { name: "orders-0", log, isBusy: false, producers: { table } };
  const cluster = { nodes: () => [{ nodeId: 1, broker: { replicas: [replica] } }] };
  return { log, cluster: cluster as unknown as ClusterView };
}

test("a state that matches the log passes", async () => {
  await expect(checkProducerState(clusterOf(tableWith(3)).cluster)).resolves.toBeUndefined();
});

test("I28: a batch that is not in the log fails, unless it was deleted", async () => {
  const { cluster, log } = clusterOf(tableWith(1));
  await expect(checkProducerState(cluster)).rejects.toMatchObject(violation);
  log.logStart = 2;
  log.loadSnapshot = () => ({ end: 2, epoch: 0, content: contentOf(tableWith(1)) });
  await expect(checkProducerState(cluster)).resolves.toBeUndefined();
});

test("I28: a state that lacks a producer of the log fails", async () => {
  const { cluster } = clusterOf(new ProducerTable(2));
  await expect(checkProducerState(cluster)).rejects.toMatchObject(violation);
});

test("I28: a producer that is only in memory fails", async () => {
  const { cluster, log } = clusterOf(tableWith(3));
  log.logStart = 2;
  await expect(checkProducerState(cluster)).rejects.toMatchObject(violation);
});

test("I28: the stored snapshot is checked too", async () => {
  const { cluster, log } = clusterOf(tableWith(3));
  log.loadSnapshot = () => ({ end: 2, epoch: 0, content: contentOf(tableWith(1)) });
  await expect(checkProducerState(cluster)).rejects.toMatchObject(violation);
});
