import type { Command } from "commander";
import type { GroupListing, GroupState, GroupType } from "@sordini/client";
import { collected, oneOf } from "../arguments.ts";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { type OutputFormat, outputOption, printListing } from "../output/listing.ts";
import type { Column } from "../output/table.ts";

interface Options {
  readonly state?: readonly GroupState[];
  readonly type?: readonly GroupType[];
  readonly output: OutputFormat;
}

const states = ["Empty", "Stable", "PreparingRebalance", "CompletingRebalance", "Reconciling"];
const types = ["classic", "consumer"];

const columns: readonly Column<GroupListing>[] = [
  { title: "GROUP", value: ({ group }) => group },
  { title: "STATE", value: ({ state }) => state },
  { title: "TYPE", value: ({ type }) => type },
  { title: "PROTOCOL", value: ({ protocolType }) => protocolType },
];

/** `sordini group list` */
export function groupList(context: Context): Command {
  return watchableCommand("list", {
    summary: "List the consumer groups.",
    examples: ["sordini group list", "sordini group list --state empty -o json | jq -r .[].group"],
  })
    .option(
      "--state <state>",
      `Filter by state: ${states.join(", ")}; repeatable`,
      collected(oneOf(states)),
    )
    .option("--type <type>", "Filter by protocol: classic or consumer", collected(oneOf(types)))
    .addOption(outputOption())
    .action(async ({ state, type, output }: Options, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const items = await admin.listGroups({ states: state, types: type });
        await printListing(context, output, { items, columns });
      });
    });
}
