import type { Command } from "commander";
import type { BrokerDescription, ClusterDescription } from "@sordini/client";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { counted } from "../output/amounts.ts";
import { type OutputFormat, outputOption, printObject } from "../output/listing.ts";
import { type Column, formatTable } from "../output/table.ts";
import { warnWithoutController } from "../quorum-state.ts";

const columns: readonly Column<BrokerDescription>[] = [
  { title: "BROKER", value: ({ nodeId }) => nodeId, align: "right" },
  { title: "ADDRESS", value: ({ host, port }) => `${host}:${port}` },
  { title: "RACK", value: ({ rack }) => rack },
  { title: "STATE", value: stateOf },
  { title: "REPLICAS", value: ({ partitions }) => partitions, align: "right" },
  { title: "LEADERS", value: ({ leaders }) => leaders, align: "right" },
  { title: "HOST", value: ({ hostId }) => hostId },
];

function offlineNote({ offlinePartitions: count }: ClusterDescription): string {
  if (count === null || count === 0) return "";
  return `\n${counted(count, "partition")} offline; see \`sordini cluster health\``;
}

/** `sordini cluster info` */
export function clusterInfo(context: Context): Command {
  return watchableCommand("info", {
    summary: "Show the cluster, its active controller and its brokers.",
    examples: ["sordini cluster info", "sordini cluster info -o json | jq .controllerId"],
  })
    .addOption(outputOption())
    .action(async ({ output }: { readonly output: OutputFormat }, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const cluster = await admin.describeCluster();
        await warnWithoutController(context, admin, cluster);
        const controller = cluster.controllerId ?? ((await admin.isSordini()) ? "none" : "unknown");
        const heading =
          `cluster ${cluster.clusterId}, active controller ${controller}, ` +
          `metadata.version ${cluster.metadataVersion}${offlineNote(cluster)}`;
        await printObject(context, output, {
          object: cluster,
          text: () => `${heading}\n\n${formatTable(columns, cluster.brokers, context.stdout)}`,
        });
      });
    });
}

/** Returns one word, so that awk can parse the table: `fenced`, `draining` or `fenced,draining`. */
function stateOf({ fenced, mode }: BrokerDescription): string {
  if (!fenced) return mode;
  return mode === "active" ? "fenced" : `fenced,${mode}`;
}
