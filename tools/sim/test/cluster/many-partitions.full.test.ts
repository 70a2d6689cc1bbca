import { type Profiler, Session } from "node:inspector";
import { expect, test } from "vitest";
import { defaultControllerConfig } from "@sordini/controller";
import { partitionsOf, topicByName } from "@sordini/metadata";
import { defaultRaftOptions } from "@sordini/raft";
import { keepsAll, type Shape } from "../../src/cluster/shape.ts";
import { ClusterClient } from "../../src/workload/cluster-client.ts";
import { LoadProducer } from "../../src/workload/load-producer.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { withoutRealWorld } from "../../src/world/forbidden.ts";
import { SmallCluster } from "./small-cluster.ts";

/** Production-like settings. The tiny journals and segments of a seed would roll constantly. */
const usual: Partial<Shape> = {
  storage: {},
  segmentBytes: 1 << 30,
  segmentMs: 1e9,
  indexIntervalBytes: 4_096,
  retention: keepsAll,
  replicaLagMs: 10_000,
  produceInFlightBytes: 1 << 20,
  controller: defaultControllerConfig,
  raft: defaultRaftOptions,
  pushesInFlightMax: 16,
};
const countedMs = 3_000;

/** Counts the calls of each production function while only one partition is written to. */
async function callsWith(partitions: number): Promise<ReadonlyMap<string, number>> {
  const small = await SmallCluster.started({ ...usual, partitions });
  const { cluster, world } = small;
  await small.until(() => {
    const topic = topicByName(cluster.image, permanentTopic);
    return topic !== undefined && partitionsOf(topic).every(({ isr }) => isr.length === 3);
  });
  // Seeds scrub far more often than production does.
  const resource = { type: "cluster", name: "" } as const;
  const changes = [{ resource, key: "sordini.log.scrubber.backoff.ms", value: "60000" }];
  void cluster.active?.controller?.submit({ kind: "alterConfigs", changes, validateOnly: false });
  await small.pass(3_000);
  const load = new LoadProducer({
    client: new ClusterClient(cluster),
    recorder: new Recorder(world),
    partitions: () => [{ topic: permanentTopic, partition: 0 }],
    thinkMs: 20,
    recordsPerBatchMax: 3,
  });
  load.start();
  await small.pass(2_000);
  const calls = new CallCounter();
  await small.pass(countedMs);
  return calls.end();
}

/** Counts calls per function with V8's precise coverage. */
class CallCounter {
  readonly #session = new Session();

  constructor() {
    this.#session.connect();
    this.#session.post("Profiler.enable");
    this.#session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: false });
  }

  end(): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    const add = ({ url, functions }: Profiler.ScriptCoverage): void => {
      const file = /packages\/(?!sim\/).*$/.exec(url)?.[0];
      if (file === undefined) return;
      for (const { functionName, ranges } of functions) {
        const [whole] = ranges;
        if (whole !== undefined) {
          counts.set(`${file} ${functionName} at ${whole.startOffset}`, whole.count);
        }
      }
    };
    this.#session.post("Profiler.takePreciseCoverage", (error, taken) => {
      if (error !== null) throw error;
      for (const script of taken.result) add(script);
    });
    this.#session.disconnect();
    return counts;
  }
}

const timeout = 60_000;

test("an idle partition only costs an occasional function call", { timeout }, () =>
  withoutRealWorld(async () => {
    const [few, many] = [10, 500];
    const before = await callsWith(few);
    const after = await callsWith(many);
    expect(before.size).toBeGreaterThan(100);
    const replicaSeconds = ((many - few) * 3 * countedMs) / 1_000;
    const costly = [...after]
      .map(([name, count]) => [name, (count - (before.get(name) ?? 0)) / replicaSeconds] as const)
      .filter(([, callsPerSecond]) => callsPerSecond > 5);
    expect(costly).toEqual([]);
  }),
);
