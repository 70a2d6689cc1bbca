import { Prng } from "@sordini/base";
import type { ClusterEvent } from "@sordini/model";
import {
  type Command,
  decodeRecords,
  emptyImage,
  type Image,
  partitionsPerPlanMax,
  replay,
} from "@sordini/metadata";
import { expect, test } from "vitest";
import type { ProposeResult } from "../src/raft-node/pending-requests.ts";
import { Planner } from "../src/plan/planner.ts";

/** A planner whose event-loop ticks and commits are controlled by the test. */
class Harness {
  readonly ticks: (() => void)[] = [];
  readonly proposed: { readonly names: string[]; readonly done: (r: ProposeResult) => void }[] = [];
  readonly events: ClusterEvent[] = [];
  readonly planner = new Planner({
    nodeId: 1,
    context: { rng: new Prng(1), staticConfigs: new Map() },
    proposer: {
      propose: (payload, done) => {
        const names = decodeRecords(payload).flatMap((record) =>
          record.kind === "topic" ? [record.name] : [],
        );
        this.proposed.push({ names, done });
      },
      readIndex: async () => ({ outcome: "ready" }),
    },
    committed: () => oneBroker,
    events: { record: (event) => void this.events.push(event) },
    timers: { soon: (callback) => void this.ticks.push(callback) },
  });

  /** Runs ticks until none is scheduled, and returns their number. */
  async run(): Promise<number> {
    let count = 0;
    for (;;) {
      await settled();
      const next = this.ticks.shift();
      if (next === undefined) return count;
      next();
      count += 1;
    }
  }

  get names(): string[] {
    return this.proposed.flatMap(({ names }) => names);
  }
}

const oneBroker: Image = replay(emptyImage, {
  kind: "brokerRegistered",
  v: 1,
  brokerId: 1,
  brokerEpoch: 1,
  incarnationId: "AAAAAAAAAAAAAAAAAAAAAA",
  directoryIds: ["AAAAAAAAAAAAAAAAAAAAAQ"],
  supportedLevel: 1,
  endpoints: [],
  rack: null,
  fenced: false,
  inControlledShutdown: false,
});

const settled = () => new Promise((resolve) => setImmediate(resolve));

function create(name: string, partitions = 1): Command {
  const topic = { name, partitions, replicationFactor: 1, assignments: [], configs: [] };
  return { kind: "createTopics", topics: [topic], validateOnly: false };
}

test("a large command is planned over several ticks, and later commands build on it", async () => {
  const harness = new Harness();
  const { planner, proposed } = harness;
  void planner.submit(create("before"));
  void planner.submit(create("large", partitionsPerPlanMax));
  const again = planner.submit(create("large"));
  void planner.submit(create("after"));
  expect(harness.names).toEqual(["before"]);
  expect(await harness.run()).toBeGreaterThan(5);
  expect(harness.names).toEqual(["before", "large", "after"]);
  for (const [index, { done }] of proposed.entries()) done({ outcome: "committed", index });
  expect(await again).toMatchObject({ topics: [{ error: "TOPIC_ALREADY_EXISTS" }] });
});

test("events follow the order of the log, and only a committed change has them", async () => {
  const harness = new Harness();
  void harness.planner.submit(create("large", 1_000));
  void harness.planner.submit(create("small"));
  void harness.planner.submit(create("lost"));
  await harness.run();
  expect(harness.events).toEqual([]);
  const [large, small, lost] = harness.proposed;
  large?.done({ outcome: "committed", index: 1 });
  small?.done({ outcome: "committed", index: 2 });
  lost?.done({ outcome: "unknown", leader: null });
  await settled();
  expect(harness.events.map(({ topic }) => topic)).toEqual(["large", "small"]);
});
