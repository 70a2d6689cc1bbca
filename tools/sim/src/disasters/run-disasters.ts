import { assert, type Offset, recordBatchBytesMax } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import { iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { RecordName } from "@sordini/toolkit/history";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { type PlainRecord, plainRecordOf } from "../checkers/remote/records.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { DisasterConsumer } from "./disaster-consumer.ts";
import { DisasterRun } from "./disaster-run.ts";
import { DisasterStore } from "./disaster-store.ts";
import { type Disaster, disasterNamed, disasters } from "./disasters.ts";
import { loseMetadata } from "./lost-metadata.ts";
import { checkQuarantineEnds } from "./quarantine-inventory.ts";

// These runs go beyond the fault model, so a partition may lose acknowledged records, and the other
// checkers do not apply. No process may crash, all replicas must be in sync again, and every
// acknowledged record must be in the partition or in a quarantine (I80). A consumer must receive
// every acknowledged record that is in the partition (I24).

const disastersPerRun = 3;
/** Filling a longer snapshot interval with entries would make a run slow. */
const fillerEntriesMax = 500;
const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/** Starts the cluster and injects disasters, by default random ones. Throws InvariantViolation. */
export async function runDisasters(cluster: SimCluster, only?: string): Promise<void> {
  const run = new DisasterRun(cluster);
  if (cluster.shape.controllers > 1) {
    cluster.counts.add("disaster: lost metadata");
    const { chance } = run;
    const canCompact = cluster.shape.controller.snapshotIntervalEntries <= fillerEntriesMax;
    await loseMetadata(run, {
      restarts: chance.isHit(0.5),
      compacts: canCompact && chance.isHit(0.5),
      forgetsTerm: chance.isHit(0.5),
    });
    return;
  }
  const store = cluster.objectStore && new DisasterStore(run, cluster.objectStore);
  await run.startNodes();
  await run.createTopic();
  await store?.prepare();
  const consumer = new DisasterConsumer(run);
  for (let round = 1; round <= disastersPerRun; round++) {
    await run.recover();
    store?.startFaults();
    await run.writeForAWhile();
    const disaster = only === undefined ? run.chance.pick(disasters) : disasterNamed(only);
    cluster.counts.add(`disaster: ${disaster.name}`);
    cluster.world.note(`FAULT ${disaster.name}`);
    const fileCount = quarantinedFiles(cluster).length;
    await disaster.inject(run, { isLast: round === disastersPerRun });
    if (disaster.name === "rebuild") void store?.adopt();
    if (run.chance.isHit(0.2)) await startWithLittleSpace(run);
    if (run.chance.isHit(0.5)) interruptQuarantines(run);
    await run.recover();
    for (const { disk } of cluster.machines.values()) disk.heal();
    if (disaster.quarantines === "none" && quarantinedFiles(cluster).length > fileCount) {
      throw new InvariantViolation("I80", `records were quarantined after a ${disaster.name}`);
    }
    await store?.awaitUpload();
    await consumer.checkReceives(await run.complete("the leader's log", readLeader(run, store)));
    await checkRecords(run, disaster, store);
  }
  await checkQuarantineEnds(run);
}

/** Starts the stopped nodes on disks that accept appends, but have no space for a copy at first. */
async function startWithLittleSpace(run: DisasterRun): Promise<void> {
  const stopped = [...run.cluster.machines.values()].filter(({ isRunning }) => !isRunning);
  for (const node of stopped) {
    node.start();
    node.disk.files.free = 1 << 20;
  }
  await run.advance(2_000);
  for (const { disk } of stopped) disk.isFull = false;
}

/** Cuts each broker's power at a random step of its next copy. */
function interruptQuarantines(run: DisasterRun): void {
  const { cluster, chance } = run;
  for (const id of cluster.brokerIds) {
    cluster.node(id).disk.holdNext({
      matches: ({ kind, path }) => kind !== "list" && isQuarantined(path) && chance.isHit(0.2),
      forMs: 1,
      onHeld: () => void cluster.world.after(0, `n${id} loses power`, () => run.losePower([id])),
    });
  }
}

/** Ends with a power failure, so that only the durable part of the quarantines counts. */
async function checkRecords(
  run: DisasterRun,
  disaster: Disaster,
  store: DisasterStore | null,
): Promise<void> {
  const { cluster, acknowledged } = run;
  const expected = [...acknowledged];
  const served = new Set(await run.complete("the leader's log", readLeader(run, store)));
  checkProducersKnown(run, served);
  const unserved = expected.filter(([name]) => !served.has(name));
  checkReplacedProducers(run, unserved);
  run.losePower(cluster.brokerIds);
  const quarantined = new Set(namesOf(quarantinedFiles(cluster).flatMap(recordsIn)));
  for (const [name, offset] of expected) {
    if (offset < run.deletedTo || served.has(name)) continue;
    const record = `${disaster.name}: the acknowledged record ${name} at offset ${offset}`;
    if (!quarantined.has(name)) throw new InvariantViolation("I80", `${record} was destroyed`);
    if (disaster.quarantines !== "any") {
      throw new InvariantViolation("I16", `${record} is only in the quarantine`);
    }
    acknowledged.delete(name);
    cluster.counts.add("acknowledged records quarantined");
  }
}

/** Checks that every in-sync replica would recognize a retry of each served batch (I27). */
function checkProducersKnown(run: DisasterRun, served: ReadonlySet<RecordName>): void {
  const { isr, leader, topicId } = run.state;
  for (const nodeId of isr) {
    const replicas = [...(run.cluster.brokerAt(nodeId)?.replicas ?? [])];
    const table = replicas.find(({ ref }) => ref.topicId === topicId)?.producers?.table;
    // A batch that is not acknowledged may still be on its way to a follower.
    const held = [...run.producerIds].filter((id) => nodeId === leader || run.acknowledged.has(id));
    const forgotten = held.find((id) => served.has(id) && table?.has(id) === false);
    if (forgotten === undefined) continue;
    throw new InvariantViolation("I27", `broker ${nodeId} would store record ${forgotten} twice`);
  }
}

/** Checks that no in-sync replica keeps the producer of a record that was replaced (I28). */
function checkReplacedProducers(
  { cluster, state }: DisasterRun,
  unserved: readonly (readonly [RecordName, Offset])[],
): void {
  const log = cluster.node(state.leader).logDirectory?.get(state);
  assert(log !== undefined, "the leader must have a log");
  for (const nodeId of state.isr) {
    const replicas = [...(cluster.brokerAt(nodeId)?.replicas ?? [])];
    const table = replicas.find(({ ref }) => ref.topicId === state.topicId)?.producers?.table;
    const kept = unserved.find(([name, at]) => at >= log.logStart && table?.has(name) === true);
    if (kept === undefined) continue;
    const record = `the replaced record ${kept[0]}`;
    throw new InvariantViolation("I28", `broker ${nodeId} still has the producer of ${record}`);
  }
}

/** Returns the records of both tiers. */
async function readLeader(
  { cluster, state }: DisasterRun,
  store: DisasterStore | null,
): Promise<RecordName[]> {
  const log = cluster.node(state.leader).logDirectory?.get(state);
  assert(log !== undefined, "the leader must have a log");
  const found: PlainRecord[] = [];
  for (let offset = log.logStart; offset < log.logEnd;) {
    const read = await log.read({ offset, bytesMax: 1 << 20, end: log.logEnd });
    found.push(...read.recordSets.flatMap(recordsIn));
    offset = Math.max(read.nextOffset, log.logStart);
  }
  const records = found.filter(({ offset }) => offset >= log.logStart);
  store?.checkContinues({ from: log.logStart, to: log.logEnd, records });
  return namesOf([...(store?.tieredBelow(log.logStart) ?? []), ...records]);
}

function quarantinedFiles({ machines }: SimCluster): Uint8Array[] {
  return [...machines.values()].flatMap(({ disk: { files } }) => {
    const paths = files.paths().filter((path) => isQuarantined(path) && !path.includes(".tmp/"));
    return paths.map((path) => files.bytesOf(path));
  });
}

function isQuarantined(path: string): boolean {
  return path.includes("/quarantine");
}

function recordsIn(bytes: Uint8Array): PlainRecord[] {
  return [...iterateBatches(bytes)].flatMap((batch) => {
    const records = iterateRecords(recordBytesOf(bytes, batch, decompression), batch.header);
    return Array.from(records, plainRecordOf);
  });
}

function namesOf(records: readonly PlainRecord[]): RecordName[] {
  return records.map(({ value }) => Number(value));
}
