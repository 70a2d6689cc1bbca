import type { Command } from "commander";
import type { QueueDescription, QueuePartition, QueueWorker } from "@sordini/client";
import { collected } from "../arguments.ts";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context, Terminal } from "../context.ts";
import { oneLine } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { inWholeSeconds } from "../output/lag.ts";
import { type OutputFormat, outputOption, printObject, printWarnings } from "../output/listing.ts";
import { partitionColumns } from "../output/partition-columns.ts";
import { backlogColumns } from "../output/queue-columns.ts";
import { type Column, formatTable } from "../output/table.ts";
import { assignmentText } from "./group-describe.ts";

interface Options {
  readonly topic?: readonly string[];
  readonly output: OutputFormat;
}

const workerColumns: readonly Column<QueueWorker>[] = [
  { title: "WORKER", value: ({ memberId }) => memberId },
  { title: "CLIENT", value: ({ clientId }) => clientId },
  { title: "HOST", value: ({ host }) => host },
  { title: "ASSIGNMENT", value: ({ assignment }) => assignmentText(assignment) },
];

const columns: readonly Column<QueuePartition>[] = [
  ...partitionColumns,
  { title: "START", value: ({ startOffset }) => startOffset, align: "right" },
  { title: "END", value: ({ endOffset }) => endOffset, align: "right" },
  ...backlogColumns,
];

/** `sordini queue describe QUEUE` */
export function queueDescribe(context: Context): Command {
  return watchableCommand("describe", {
    summary: "Show a queue's workers, and its jobs in each partition.",
    examples: [
      "sordini queue describe mailer --watch",
      "sordini queue describe mailer --topic emails -o json | jq .ready",
    ],
  })
    .argument("<queue>")
    .option(
      "--topic <topic>",
      "Count only this topic, even if no worker has run yet; repeatable",
      collected((name) => name),
    )
    .addOption(outputOption())
    .action(async (name: string, { topic: topics, output }: Options, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const queue = await admin.describeQueue(name, { topics });
        const text = (): string => describe(queue, context.stdout);
        await printObject(context, output, { object: queue, text });
        printWarnings(context, queue.warnings);
      });
    });
}

function describe(queue: QueueDescription, stdout: Terminal): string {
  const { group, workers, partitions, deadLettering, expired, oldestAgeMs } = queue;
  const states = ["ready", "active", "retrying", "scheduled", "dead"] as const;
  const summary = [
    counted(workers.length, "worker"),
    ...states.flatMap((state) => (queue[state] === null ? [] : `${queue[state]} ${state}`)),
    ...(deadLettering ? [`${deadLettering} waiting for the dead-letter topic`] : []),
    ...(expired ? [`${expired} deleted unfinished`] : []),
    ...(oldestAgeMs ? [`oldest ${inWholeSeconds(oldestAgeMs)}`] : []),
  ];
  return [
    `${oneLine(`queue ${group}: ${summary.join(", ")}`)}\n`,
    ...(workers.length === 0 ? [] : [formatTable(workerColumns, workers, stdout)]),
    ...(partitions.length === 0 ? [] : [formatTable(columns, partitions, stdout)]),
  ].join("\n");
}
