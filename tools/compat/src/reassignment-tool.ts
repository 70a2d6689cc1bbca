import { Client } from "@sordini/client";
import { javaCommand } from "@sordini/toolkit/java";
import { until } from "@sordini/toolkit/until";
import type { Result } from "./checks/run-checks.ts";
import { runToolCall, type ToolCall } from "./tools.ts";

const tool = "kafka-reassign-partitions.sh";
const topic = "moving";
const withPlan = `${tool} --reassignment-json-file FILE`;

const planOf = (replicas: readonly number[]): string =>
  JSON.stringify({ version: 1, partitions: [{ topic, partition: 0, replicas }] });

/** The partition starts on broker 1 with 20 MB, so the first move lasts until it is cancelled. */
const untilSecondMove: readonly ToolCall[] = [
  { line: `kafka-topics.sh --create --topic ${topic} --replica-assignment 1`, prints: /Created/ },
  {
    line:
      `kafka-producer-perf-test.sh --topic ${topic} --num-records 200 --record-size 100000 ` +
      "--throughput -1",
    prints: /200 records sent/,
  },
  {
    line: `${tool} --generate --topics-to-move-json-file FILE --broker-list 2`,
    input: JSON.stringify({ version: 1, topics: [{ topic }] }),
    prints: /Current.*"replicas":\[1\].*Proposed.*"replicas":\[2\]/s,
  },
  {
    line: `${withPlan} --execute --throttle 10000`,
    input: planOf([2]),
    prints: /throttle limit was set to 10000 B\/s.*Successfully started/s,
  },
  { line: `${tool} --list`, prints: /moving-0: replicas: 2,1\. adding: 2\. removing: 1\./ },
  {
    line: `${withPlan} --verify --preserve-throttles`,
    input: planOf([2]),
    prints: /moving-0 is still in progress/,
  },
  {
    line: `${withPlan} --cancel`,
    input: planOf([2]),
    prints: /Successfully cancelled partition reassignment for: moving-0.*Clearing/s,
  },
  {
    line: `${withPlan} --execute --disallow-replication-factor-change`,
    input: planOf([3, 2]),
    fails: true,
    prints: /would change the replication factor from 1 to 2/,
  },
  {
    line: `${withPlan} --execute --throttle 50000000`,
    input: planOf([3, 2]),
    prints: /"replicas":\[1\].*Successfully started/s,
  },
];

const afterSecondMove: readonly ToolCall[] = [
  {
    line: `${withPlan} --verify`,
    input: planOf([3, 2]),
    prints: /moving-0 is completed.*Clearing broker-level throttles.*Clearing topic-level/s,
  },
  { line: `kafka-get-offsets.sh --topic ${topic}`, prints: /moving:0:200/ },
];

/** Moves a partition with Kafka's tool. Rejects with a MissingRuntimeError without Java. */
export async function runReassignmentTool(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand();
  await using sordini = new Client({ bootstrap });
  const admin = sordini.admin();
  const results: Result[] = [];
  const runAll = async (calls: readonly ToolCall[]): Promise<void> => {
    for (const call of calls) {
      const result = await runToolCall(call, { java, bootstrap });
      results.push(result);
      onResult(result);
    }
  };
  await runAll(untilSecondMove);
  await until(
    () => "the partition has left broker 1",
    async () => {
      const [described] = await admin.describeTopics([topic]);
      return described?.partitions[0]?.replicas.includes(1) === false;
    },
  );
  await runAll(afterSecondMove);
  return results;
}
