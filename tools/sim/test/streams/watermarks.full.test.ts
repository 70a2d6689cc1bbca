import { topology, tumbling } from "@sordini/streams";
import { type Plan, planOf } from "@sordini/streams/internal";
import { expect, inject, test } from "vitest";
import { streamsFocus } from "./streams-focus.ts";
import { drawFocusedScenario } from "../../src/run/focus.ts";
import { runScenario } from "../../src/run/run-seed.ts";
import { withRecordsAheadMax } from "../../src/workload/streams/topology.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { counts, start } from "./instance-fixture.ts";

const recordsAheadMax = 20;
const total = 200;
const sizeMs = 10;
const idlePartitionMs = 250;

/** Each value is its own event time. The odd ones are in partition 1, and wait for `gate`. */
function planWith(gate: Promise<void>): Plan {
  const app = topology("windows", ({ stream }) => {
    stream(orders, { time: Number })
      .mapAsync((value) => (Number(value) % 2 === 1 ? gate : Promise.resolve()).then(() => value))
      .keyBy("all", () => "all")
      .window(tumbling({ sizeMs, graceMs: 0 }))
      .count("windows")
      .closed()
      .to(counts);
  });
  return withRecordsAheadMax(planOf(app), recordsAheadMax);
}

async function closedWindows(f: GroupFixture): Promise<(number | null)[]> {
  const consumer = f.sdk.consumer({ from: "earliest", stopAtEnd: true });
  const values = [];
  for await (const { value } of consumer.subscribe(counts)) values.push(value);
  return values;
}

async function offsetOfFastPartition(f: GroupFixture): Promise<number | undefined> {
  const offsets = await f.sdk.admin().listGroupOffsets("windows");
  return offsets.find(({ topic, partition }) => topic === orders.name && partition === 0)?.offset;
}

test(
  "I82: a stuck partition is not idle, bounds the state, and loses nothing in a takeover",
  withCluster(2, async (f) => {
    await f.sdk.admin().createTopics([
      {
        name: counts.name,
        replicationFactor: 3,
        partitions: 1,
        config: {
          "message.timestamp.type": "LogAppendTime",
          "retention.ms": "-1",
          "retention.bytes": "-1",
        },
      },
    ]);
    await f.send(total);
    const never = Promise.withResolvers<void>().promise;
    const stuck = await start(f, "a", { plan: planWith(never), idlePartitionMs });
    await f.until(() => stuck.app.counts.processed >= recordsAheadMax);
    await f.process.sleep(10 * idlePartitionMs);
    // The first record is not ahead of the stuck partition.
    expect(await offsetOfFastPartition(f)).toBeLessThanOrEqual(recordsAheadMax + 1);
    expect(await closedWindows(f)).toEqual([]);

    const options = { plan: planWith(Promise.resolve()), idlePartitionMs };
    const others = [await start(f, "b", options), await start(f, "c", options)];
    stuck.process.kill();
    f.small.cluster.network.ended(stuck.process, "silent");
    const expected = Array.from({ length: total / sizeMs - 1 }, () => sizeMs);
    while ((await closedWindows(f)).length < expected.length) await f.process.sleep(1_000);
    expect(await closedWindows(f)).toEqual(expected);
    expect(others.map(({ app }) => app.counts.late)).toEqual([0, 0]);
  }),
);

test(
  "I82: timers fire between the records of a backlog that is merged with an empty topic",
  withCluster(1, async (f) => {
    await f.create("empty");
    await f.send(50, () => "key");
    const calls: string[] = [];
    const merged = topology("merged", ({ stream }) => {
      stream(orders, { time: Number })
        .merge(stream("empty"))
        .process("timers", {
          onRecord(_value, context) {
            calls.push("record");
            context.setTimer(context.timeMs + 1);
          },
          onTimer: () => void calls.push("timer"),
        });
    });
    await start(f, "a", { plan: planOf(merged) });
    await f.until(() => calls.filter((call) => call === "record").length === 50);
    expect(calls.join(" ")).toBe(`record${" timer record".repeat(49)}`);
  }),
);

test.each(inject("tier") === "nightly" ? [1, 2] : [2])(
  "I82 holds while instances come and go in seed %i",
  { timeout: 300_000 },
  async (seed) => {
    const { violation, counts: activities } = await runScenario(
      drawFocusedScenario(seed, streamsFocus),
    );
    expect(violation).toBeNull();
    expect(activities["Streams reports checked"]).toBeGreaterThan(0);
  },
);
