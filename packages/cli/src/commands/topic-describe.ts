import type { Command } from "commander";
import {
  type Admin,
  type ConfigEntry,
  type PartitionDescription,
  SordiniError,
  type TopicDescription,
} from "@sordini/client";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context, Terminal } from "../context.ts";
import { counted } from "../output/amounts.ts";
import { type OutputFormat, outputOption, printObject } from "../output/listing.ts";
import { type Column, formatTable } from "../output/table.ts";

const partitionColumns: readonly Column<PartitionDescription>[] = [
  { title: "PARTITION", value: ({ partition }) => partition, align: "right" },
  { title: "LEADER", value: ({ leader }) => leader ?? "none", align: "right" },
  { title: "EPOCH", value: ({ leaderEpoch }) => leaderEpoch, align: "right" },
  { title: "REPLICAS", value: ({ replicas }) => replicas.join(",") },
  { title: "ISR", value: ({ isr }) => isr.join(",") },
];

const moveColumns: readonly Column<PartitionDescription>[] = [
  { title: "ADDING", value: ({ adding }) => adding.join(",") },
  { title: "REMOVING", value: ({ removing }) => removing.join(",") },
];

const configColumns: readonly Column<ConfigEntry>[] = [
  { title: "CONFIG", value: ({ key }) => key },
  { title: "VALUE", value: ({ value }) => value },
  { title: "SOURCE", value: ({ source }) => source },
];

const hiddenConfigsNote =
  "The configs are hidden, because you lack the describeConfigs permission on this topic.\n";

/** `sordini topic describe NAME` */
export function topicDescribe(context: Context): Command {
  return watchableCommand("describe", {
    summary: "Show a topic's partitions, leaders, replicas and settings.",
    examples: [
      "sordini topic describe flights",
      "sordini topic describe flights -o json | jq '.partitions[] | select(.leader == null)'",
    ],
  })
    .argument("<name>")
    .addOption(outputOption())
    .action(async (name: string, options: { output: OutputFormat }, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const [[topic], configs] = await Promise.all([
          admin.describeTopics([name]),
          visibleConfigs(admin, name),
        ]);
        if (topic === undefined) return; // Unreachable: describeTopics rejects for a missing topic.
        await printObject(context, options.output, {
          object: { ...topic, configs },
          text: () => describe(topic, { configs, stdout: context.stdout }),
        });
      });
    });
}

/** Returns null if the caller may not read the topic's configs. */
async function visibleConfigs(admin: Admin, name: string): Promise<readonly ConfigEntry[] | null> {
  try {
    const [described] = await admin.describeConfigs([{ type: "topic", name }]);
    return described?.entries ?? [];
  } catch (error) {
    if (error instanceof SordiniError && error.code === "TOPIC_AUTHORIZATION_FAILED") return null;
    throw error;
  }
}

/** Lists only non-default settings, so that they stand out. `-o json` includes all of them. */
function describe(
  { name, topicId, partitions }: TopicDescription,
  {
    configs,
    stdout,
  }: { readonly configs: readonly ConfigEntry[] | null; readonly stdout: Terminal },
): string {
  const changed = (configs ?? []).filter(({ source }) => source !== "default");
  const heading = `topic ${name}, ${counted(partitions.length, "partition")}, id ${topicId}`;
  const isMoving = partitions.some(({ adding, removing }) => adding.length + removing.length > 0);
  const columns = isMoving ? [...partitionColumns, ...moveColumns] : partitionColumns;
  return [
    `${heading}\n`,
    formatTable(columns, partitions, stdout),
    ...(changed.length === 0 ? [] : [formatTable(configColumns, changed, stdout)]),
    ...(configs === null ? [hiddenConfigsNote] : []),
  ].join("\n");
}
