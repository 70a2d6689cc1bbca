import { assessHealth, assessStop } from "@sordini/model/health";
import { expect, test } from "vitest";
import { inspectKafka } from "../../src/admin/kafka-facts.ts";
import { describeMoves } from "../../src/admin/moves/describe.ts";
import { TimeoutError } from "../../src/index.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

// Brokers 1 and 2 are running. Broker 3 is down, so Kafka does not list it.
const brokers = [1, 2].map((nodeId) => ({ nodeId, host: "b", port: nodeId, fenced: false }));
const partition = { count: 1, examples: ["t-0"], hasLeader: true, minIsr: null };
const topics = new Map([["t", [{ ...partition, replicas: [1, 2, 3], isr: [1, 2] }]]]);
const voter = { nodeId: 9, logEndOffset: 5, lastContactMs: 0, lastCaughtUpMs: 0 };
const quorum = { highWatermark: 5, voters: [voter], observers: [], configuredVoterCount: null };

function contextOf(describeQuorum = async () => quorum): never {
  const request = async ({ port }: { port: number }) => {
    const stored = [
      { name: "t", partitions: [{ partitionIndex: 0, partitionSize: 1_000 / port }] },
    ];
    return { errorCode: 0, results: [{ errorCode: 0, logDir: "/data", topics: stored }] };
  };
  const entries = [{ key: "min.insync.replicas", value: "2" }];
  return {
    runtime: systemRuntime({ connectTimeoutMs: 1_000 }),
    brokers: {
      runtime: systemRuntime({ connectTimeoutMs: 1_000 }),
      surveyTimeoutMs: 50,
      requestTimeoutMs: 1_000,
      capabilities: async () => ({ isSordini: false }),
      connections: { request },
    },
    admin: { describeQuorum, describeConfigs: async () => [{ resource: { name: "t" }, entries }] },
  } as never;
}

test("a broker that Kafka does not list counts as down", async () => {
  const { facts } = await inspectKafka(contextOf(), { brokers, topics });
  expect(assessHealth(facts).status).toBe("unhealthy");
  expect(assessStop(facts, [1])).toMatchObject([{ code: "partitions-under-min-isr" }]);
  expect(assessStop(facts, [3])).toEqual([]);
});

test("no stop is safe if a topic is hidden or the controller is silent", async () => {
  const silent = contextOf(() => Promise.reject(new TimeoutError("No response")));
  for (const { facts } of [
    await inspectKafka(contextOf(), { brokers, topics: new Map() }),
    await inspectKafka(silent, { brokers, topics }),
  ]) {
    expect(assessStop(facts, [3])).toMatchObject([{ code: "stale-metadata" }]);
  }
});

test("the progress of a move is estimated from the sizes of its replicas", async () => {
  const move = { topic: "t", partition: 0, leaderId: 1, to: [2, 3], adding: [2, 3], isr: [1] };
  const moves = await describeMoves(contextOf(), { moves: [move], cluster: { brokers } } as never);
  const waits = [{ reason: "brokerDown" }];
  expect(moves).toMatchObject([{ bytesLeft: 1_500, bytesTotal: 2_000, waits }]);
});
