import type { Command } from "commander";
import type { ResetOffset, StartPosition } from "@sordini/client";
import { startPosition, type TopicsOrPartitions, topicsOrPartitions } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { printEach } from "../output/items.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";
import { partitionColumns } from "../output/partition-columns.ts";
import type { Column } from "../output/table.ts";

interface Options {
  readonly to: StartPosition;
  readonly topic?: TopicsOrPartitions;
  readonly create?: boolean;
  readonly dryRun?: boolean;
  readonly output: OutputFormat;
}

const columns: readonly Column<ResetOffset>[] = [
  ...partitionColumns,
  { title: "OLD", value: ({ previousOffset }) => previousOffset, align: "right" },
  { title: "NEW", value: ({ offset }) => offset, align: "right" },
  { title: "READY", value: ({ offset, endOffset }) => endOffset - offset, align: "right" },
];

/** `sordini queue reset QUEUE` */
export function queueReset(context: Context): Command {
  return adminCommand("reset", {
    summary:
      "Purge a queue, or run its jobs again. Stop its workers first.\n" +
      "Every job from the position on becomes ready, and the earlier ones count as finished.\n" +
      "Scheduled jobs are not affected.",
    examples: [
      "sordini queue reset mailer --to latest",
      "sordini queue reset mailer --topic emails --to @-1h --dry-run",
    ],
  })
    .argument("<queue>")
    .requiredOption(
      "--to <position>",
      "Reset to latest (a purge), earliest, an offset or @TIME",
      startPosition(context.now),
    )
    .option(
      "--topic <topic>",
      "Reset TOPIC or TOPIC:0,1,2; repeatable (default: all topics of the queue)",
      topicsOrPartitions,
    )
    .option("--create", "Create the queue if it does not exist; needs --topic")
    .option("--dry-run", "Show the old and new start offsets without changing them")
    .addOption(outputOption())
    .action(async (queue: string, options: Options, command: Command) => {
      const { to, topic: topics, create = false, dryRun = false, output } = options;
      const heading = `${dryRun ? "would reset" : "reset"} queue ${queue}`;
      await withAdmin(context, command, async (admin) => {
        // A mistyped name must not create a queue.
        if (!create) await admin.describeQueue(queue);
        const reset = admin.resetQueue(queue, { to, topics }, { validateOnly: dryRun });
        await printEach(reset, (items) =>
          printListing(context, output, { items, columns, heading }),
        );
      });
    });
}
