import type { Command } from "commander";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { TopicSummary } from "@sordini/client";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { sizeCell } from "../output/amounts.ts";
import { lagSummaryColumns } from "../output/lag.ts";
import {
  namesOption,
  type OutputFormat,
  outputOption,
  printListing,
  printNames,
  printWarnings,
} from "../output/listing.ts";
import type { Column } from "../output/table.ts";

interface Options {
  readonly internal?: boolean;
  readonly names?: boolean;
  readonly output: OutputFormat;
}

const columns: readonly Column<TopicSummary>[] = [
  { title: "TOPIC", value: ({ name }) => name },
  { title: "PARTITIONS", value: ({ partitions }) => partitions, align: "right" },
  { title: "REPLICATION", value: ({ replicationFactor }) => replicationFactor, align: "right" },
  { title: "STATE", value: ({ state }) => state },
  { title: "SIZE", value: ({ sizeBytes }) => sizeCell(sizeBytes), align: "right" },
  ...lagSummaryColumns,
];

/** `sordini topic list` */
export function topicList(context: Context): Command {
  return watchableCommand("list", {
    summary: "List the topics with their state, their size and the lag of their slowest group.",
    examples: [
      "sordini topic list",
      "sordini topic list -o json | jq -r '.[] | select(.state != \"online\") | .name'",
    ],
  })
    .option("-i, --internal", "Include internal topics, such as __consumer_offsets")
    .addOption(namesOption())
    .addOption(outputOption())
    .action(async ({ internal = false, names, output }: Options, command: Command) => {
      const isShown = ({ name }: { readonly name: string }) => internal || !isInternalTopic(name);
      await withAdmin(context, command, async (admin) => {
        if (names === true) {
          const listed = (await admin.listTopics()).filter(isShown);
          return printNames(context, listed.map(({ name }) => name).sort());
        }
        const { topics, warnings } = await admin.summarizeTopics();
        await printListing(context, output, { items: topics.filter(isShown), columns });
        printWarnings(context, warnings);
      });
    });
}
