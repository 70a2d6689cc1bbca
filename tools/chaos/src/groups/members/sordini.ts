// A group member that uses the Sordini SDK, with a group session and automatic commits.

import { setTimeout as sleep } from "node:timers/promises";
import { Client, type TopicPartition } from "@sordini/client";
import { options, report, untilDismissed } from "./program.ts";

const { bootstrap, group, topic, recordsPerSecondMax } = options;
const recordsPerRest = 20;
const askMs = 500;

await using client = new Client({ bootstrap });
const consumer = client.consumer({
  group,
  from: "earliest",
  autoCommitMs: options.commitIntervalMs,
  onAssigned: (places) => {
    report({
      kind: "assigned",
      partitions: numbersOf(places),
      epoch: consumer.member?.epoch ?? -1,
    });
  },
  onRevoked: (places) => report({ kind: "released", partitions: numbersOf(places) }),
  onLost: (places) => {
    report({ kind: "released", partitions: numbersOf(places) });
    report({ kind: "error", message: "The member lost its partitions" });
  },
});

await Promise.all([processRecords(), reportCommits().then(() => consumer.close())]);

async function processRecords(): Promise<void> {
  for await (const { partition, offset } of consumer.subscribe([topic])) {
    report({ kind: "processed", partition, offsets: [offset] });
    if (recordsPerSecondMax === undefined || offset % recordsPerRest !== 0) continue;
    await sleep((recordsPerRest * 1000) / recordsPerSecondMax);
  }
}

/** Polls the committed offsets until it is time to leave. Automatic commits emit no event. */
async function reportCommits(): Promise<void> {
  const dismissed = untilDismissed().then(() => true);
  while (!(await Promise.race([dismissed, sleep(askMs, false)]))) {
    for (const { partition, offset } of await consumer.committed()) {
      if (offset !== null) report({ kind: "committed", partition, offset });
    }
  }
}

function numbersOf(places: readonly TopicPartition[]): readonly number[] {
  return places.map(({ partition }) => partition);
}
