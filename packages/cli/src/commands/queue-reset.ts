import type { Command } from "commander";
import type { ResetOffset, StartPosition } from "@sordini/client";
import {
  startPosition,
  type TopicsOrPartitions,
  topicsOrPartitions,
} from "../arguments/parsers.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { instantOf } from "../output/instant.ts";
import { printEach } from "../output/items.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";
import { partitionColumns } from "../output/partition-columns.ts";
import type { Column } from "../output/table.ts";
import { findQueue, formatQueueName, queueGroupOption } from "../queues/name.ts";

interface Options {
  readonly to: StartPosition;
  readonly group?: string;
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

/** `sordini queue reset TOPIC` */
export function queueReset(context: Context): Command {
  return adminCommand("reset", {
    summary:
      "Purge a queue, or run its jobs again. Stop its workers first.\n" +
      "Every job from the position on becomes ready, and the earlier ones count as finished.\n" +
      "Scheduled jobs are not affected.",
    examples: [
      "sordini queue reset emails --to latest",
      "sordini queue reset emails --group mailer --to @-1h --dry-run",
    ],
  })
    .argument("<topic>", "TOPIC, or TOPIC:0,1,2 for some of its partitions", topicsOrPartitions)
    .requiredOption(
      "--to <position>",
      "Reset to latest (a purge), earliest, an offset or @TIME",
      startPosition(context.now),
    )
    .addOption(queueGroupOption())
    .option("--create", "Create the group that --group names, if it does not exist")
    .option("--dry-run", "Show the old and new start offsets without changing them")
    .addOption(outputOption())
    .action(async (topics: TopicsOrPartitions, options: Options, command: Command) => {
      const { to, group, create = false, dryRun = false, output } = options;
      const [topic = ""] = topics.map((each) => (typeof each === "string" ? each : each.topic));
      await withAdmin(context, command, async (admin) => {
        const queue = await findQueue(admin, { topic, group });
        const verb = dryRun ? "would reset" : "reset";
        const heading = `${verb} ${formatQueueName(queue)}${instantOf("to", to)}`;
        // A mistyped name must not create a group.
        if (group !== undefined && !create) await admin.describeQueue(group);
        const reset = admin.resetQueue(queue.group, { to, topics }, { validateOnly: dryRun });
        await printEach(reset, (items) =>
          printListing(context, output, { items, columns, heading }),
        );
      });
    });
}
