import { Prng } from "@sordini/base";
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

/** A planner whose turns and whose log go on when the test says so. */
class Bench {
  readonly turns: (() => void)[] = [];
  readonly proposed: { readonly names: string[]; readonly done: (r: ProposeResult) => void }[] = [];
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
    timers: { soon: (callback) => void this.turns.push(callback) },
  });

  /** How many turns it takes until nobody wants another one. */
  async run(): Promise<number> {
    let count = 0;
    for (;;) {
      await settled();
      const next = this.turns.shift();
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

test("a wide command is planned in turns, and what comes behind it upon it", async () => {
  const bench = new Bench();
  const { planner, proposed } = bench;
  void planner.submit(create("before"));
  void planner.submit(create("wide", partitionsPerPlanMax));
  const again = planner.submit(create("wide"));
  void planner.submit(create("behind"));
  expect(bench.names).toEqual(["before"]);
  expect(await bench.run()).toBeGreaterThan(5);
  expect(bench.names).toEqual(["before", "wide", "behind"]);
  for (const [index, { done }] of proposed.entries()) done({ outcome: "committed", index });
  expect(await again).toMatchObject({ topics: [{ error: "TOPIC_ALREADY_EXISTS" }] });
});
