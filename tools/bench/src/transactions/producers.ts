import type { ExactConnectionOptions as Address } from "@sordini/client/internal";
// Measures commit latency and throughput. The contenders take turns, so that a change in the
// machine's speed affects them all.

import { Latency, median } from "../latency.ts";
import type { Detail } from "../row.ts";
import { createTemporaryTopic } from "../temporary-topic.ts";
import { type Driver, recordBytes, type Timing } from "./driver.ts";

const rounds = 3;
const singlesWarmUpMs = 12_000;
/** One producer would leave the JIT compilers cold, because it mostly waits. */
const warmUpProducers = 16;
const singlesRoundMs = 4000;
const streamRoundMs = 3000;
const transactionMs = 100;

/** A client library and the cluster that it writes to. */
export interface Contender {
  readonly name: string;
  readonly driver: Driver;
  readonly address: Address;
  readonly pids: readonly number[];
}

/** The figures of one contender. */
export interface Result {
  readonly name: string;
  readonly details: readonly Detail[];
}

/** Times one producer's back-to-back transactions of one record each. */
export async function measureLatency(
  contenders: readonly Contender[],
  scale: number,
): Promise<readonly Result[]> {
  await using topics = new AsyncDisposableStack();
  const trials = [];
  for (const contender of contenders) {
    const topic = topics.use(await topicFor(contender)).name;
    const warmUp = { topic, durationMs: singlesWarmUpMs * scale };
    await contender.driver.commitSingles(warmUp, warmUpProducers);
    trials.push({ ...contender, topic, timings: [] as Timing[] });
  }
  for (let round = 0; round < rounds; round++) {
    for (const { driver, topic, timings } of trials) {
      const workload = { topic, durationMs: singlesRoundMs * scale };
      for (const timing of await driver.commitSingles(workload, 1)) timings.push(timing);
    }
  }
  return trials.map(({ name, timings }) => {
    const commits = timings.map(({ commitMs }) => commitMs);
    const wholes = timings.map(({ wholeMs }) => wholeMs);
    const details = [
      ...percentilesOf("commit call", commits),
      ...percentilesOf("whole transaction", wholes),
      { what: "sample", measured: timings.length, unit: "transactions" },
    ];
    return { name, details };
  });
}

/** Compares a producer with 100 ms transactions to one that is only idempotent. */
export async function measureThroughput(
  contenders: readonly Contender[],
  scale: number,
): Promise<readonly Result[]> {
  const durationMs = streamRoundMs * scale;
  const trials = contenders.map((contender) => ({ contender, pairs: [] as Pair[] }));
  for (const contender of contenders) await stream(contender, { durationMs, transactionMs });
  for (let round = 0; round < rounds; round++) {
    for (const { contender, pairs } of trials) {
      pairs.push({
        plain: await stream(contender, { durationMs, transactionMs: null }),
        transactional: await stream(contender, { durationMs, transactionMs }),
      });
    }
  }
  return trials.map(({ contender, pairs }) => ({ name: contender.name, details: compare(pairs) }));
}

interface Rate {
  readonly mbPerS: number;
  readonly msPerCommit: number;
}

interface Pair {
  readonly plain: Rate;
  readonly transactional: Rate;
}

async function stream(
  contender: Contender,
  options: { readonly durationMs: number; readonly transactionMs: number | null },
): Promise<Rate> {
  await using topic = await topicFor(contender);
  const workload = { topic: topic.name, durationMs: options.durationMs };
  const streamed = await contender.driver.stream(workload, options.transactionMs);
  const { records, commits, elapsedMs } = streamed;
  return { mbPerS: (records * recordBytes) / 1000 / elapsedMs, msPerCommit: elapsedMs / commits };
}

function compare(pairs: readonly Pair[]): Detail[] {
  const middle = (what: string, unit: string, of: (pair: Pair) => number): Detail => {
    return { what, measured: median(pairs.map(of)), unit };
  };
  return [
    middle("without transactions", "MB/s", ({ plain }) => plain.mbPerS),
    middle("with transactions", "MB/s", ({ transactional }) => transactional.mbPerS),
    middle("with / without", "%", (pair) => (100 * pair.transactional.mbPerS) / pair.plain.mbPerS),
    middle("transaction with its commit", "ms", ({ transactional }) => transactional.msPerCommit),
  ];
}

function percentilesOf(what: string, valuesMs: readonly number[]): Detail[] {
  const latency = new Latency();
  for (const ms of valuesMs) latency.record(ms);
  return [50, 99].map((percent) => {
    return { what: `${what} p${percent}`, measured: latency.percentileMs(percent), unit: "ms" };
  });
}

function topicFor({ address, pids }: Contender) {
  return createTemporaryTopic({ address, replicationFactor: pids.length });
}
