// A group member that uses the Sordini SDK, with a group session and automatic commits.

import { setTimeout as sleep } from "node:timers/promises";
import type { TopicPartition } from "@sordini/client";
import { loadFrom, type Sdk } from "../../../cluster/sdk.ts";
import { options, report, untilAskedToLeave } from "./program.ts";

const { bootstrap, credentials, group, topic, recordsPerSecondMax } = options;
const recordsPerSleep = 20;
const pollMs = 500;

const { Client } = loadFrom("@sordini/client", options.sdkDirectory) as Sdk;
await using client = new Client({ bootstrap, ...credentials });
const consumer = client.consumer({
  group,
  from: "earliest",
  autoCommitMs: options.commitIntervalMs,
  onAssigned: (topicPartitions) => {
    report({
      kind: "assigned",
      partitions: numbersOf(topicPartitions),
      epoch: consumer.member?.epoch ?? -1,
    });
  },
  onRevoked: (topicPartitions) =>
    report({ kind: "released", partitions: numbersOf(topicPartitions) }),
  onLost: (topicPartitions) => {
    report({ kind: "released", partitions: numbersOf(topicPartitions) });
    report({ kind: "error", message: "The member lost its partitions" });
  },
});

await Promise.all([processRecords(), reportCommits().then(() => consumer.close())]);

async function processRecords(): Promise<void> {
  for await (const { partition, offset } of consumer.subscribe([topic])) {
    report({ kind: "processed", partition, offsets: [offset] });
    if (recordsPerSecondMax === undefined || offset % recordsPerSleep !== 0) continue;
    await sleep((recordsPerSleep * 1000) / recordsPerSecondMax);
  }
}

/** Polls the committed offsets until it is time to leave. Automatic commits emit no event. */
async function reportCommits(): Promise<void> {
  const askedToLeave = untilAskedToLeave().then(() => true);
  while (!(await Promise.race([askedToLeave, sleep(pollMs, false)]))) {
    for (const { partition, offset } of await consumer.committed()) {
      if (offset !== null) report({ kind: "committed", partition, offset });
    }
  }
}

function numbersOf(topicPartitions: readonly TopicPartition[]): readonly number[] {
  return topicPartitions.map(({ partition }) => partition);
}
