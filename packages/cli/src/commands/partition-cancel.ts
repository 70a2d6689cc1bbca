import type { Command } from "commander";
import type { Admin } from "@sordini/client";
import { type TopicsOrPartitions, topicsOrPartitions } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { conclude, dryRunOption } from "../moves/command.ts";
import { changeColumns } from "../moves/tables.ts";
import { counted } from "../output/amounts.ts";
import { printEach } from "../output/items.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";

interface Options {
  readonly all?: boolean;
  readonly dryRun?: boolean;
  readonly output: OutputFormat;
}

/** `sordini partition cancel PARTITIONS` */
export function partitionCancel(context: Context): Command {
  return adminCommand("cancel", {
    summary:
      "Cancel moves, which returns their partitions to the original replicas.\n" +
      "A drain or a balancing run starts its moves again, so cancel it first.",
    examples: ["sordini partition cancel flights:0", "sordini partition cancel --all --dry-run"],
  })
    .argument("[partitions...]", "TOPIC:0,1,2, or TOPIC for all of its moves", topicsOrPartitions)
    .option("--all", "Cancel every move in the cluster")
    .addOption(dryRunOption())
    .addOption(outputOption())
    .action(async (named: TopicsOrPartitions, options: Options, command: Command) => {
      const { all = false, dryRun = false, output } = options;
      const hasNames = named.length > 0;
      if (all === hasNames) command.error("error: specify either partitions or --all");
      await withAdmin(context, command, async (admin) => {
        const partitions = all ? await movingTopics(admin) : named;
        const cancelled = await printEach(
          admin.cancelMoves(partitions, { validateOnly: dryRun }),
          (items) => printListing(context, output, { items, columns: changeColumns }),
        );
        const count = counted(cancelled.length, "move");
        await conclude(context, output, `${dryRun ? "would cancel" : "cancelled"} ${count}`);
      });
    });
}

/** Returns topics instead of partitions, so that a move that ends in between is not an error. */
async function movingTopics(admin: Admin): Promise<readonly string[]> {
  return [...new Set((await admin.listMoves()).map(({ topic }) => topic))];
}
