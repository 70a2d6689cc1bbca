import type { Admin, BrokerDescription } from "@sordini/client";
import type { Context } from "../context.ts";
import { connectionFlags, controllerFlag, withAdmin } from "./connection.ts";
import { aliased, integer, type Options, required, text, toggle, UsageError } from "./flags.ts";
import { defineSubcommands, defineTool, printLines } from "./tool.ts";

const commonFlags = {
  ...connectionFlags,
  "bootstrap-server": aliased(connectionFlags["bootstrap-server"], "b"),
  "command-config": aliased(connectionFlags["command-config"], "c"),
  "bootstrap-controller": aliased(controllerFlag, "C"),
  config: text("file", "The former name of --command-config"),
};

const clusterId = defineTool({
  description: "Print the cluster's id.",
  flags: commonFlags,
  run: ({ options }, context) =>
    printResult(context, options, async (admin) => {
      return [`Cluster ID: ${(await admin.describeCluster()).clusterId}`];
    }),
});

const unregister = defineTool({
  description: "Remove the registration of a broker that is gone for good.",
  flags: { ...commonFlags, id: aliased(integer("id", "The broker's id"), "i") },
  run({ options }, context) {
    const id = required(options, "id");
    return printResult(context, options, async (admin) => {
      await admin.unregisterBroker(id);
      return [`Broker ${id} is no longer registered.`];
    });
  },
});

const listEndpoints = defineTool({
  description: "List the addresses of the brokers.",
  flags: { ...commonFlags, "include-fenced-brokers": toggle("Also list brokers that are down") },
  run: ({ options }, context) =>
    printResult(context, options, async (admin) => {
      const { brokers } = await admin.describeCluster();
      const includesFenced = options["include-fenced-brokers"];
      return endpointTable(brokers.filter(({ fenced }) => includesFenced || !fenced));
    }),
});

/** `kafka-cluster.sh` */
export const tool = defineSubcommands("Show the cluster's id and brokers, or unregister one.", {
  "cluster-id": clusterId,
  unregister,
  "list-endpoints": listEndpoints,
});

async function printResult(
  context: Context,
  options: Options<typeof commonFlags>,
  action: (admin: Admin) => Promise<readonly string[]>,
): Promise<void> {
  const { config: formerFile, "command-config": file } = options;
  if (formerFile !== undefined) {
    if (file !== undefined) {
      throw new UsageError("--config and --command-config cannot be specified together.");
    }
    await printLines(context.stdout, [
      "Option --config has been deprecated and will be removed in a future version. " +
        "Use --command-config instead.",
    ]);
  }
  await withAdmin(context, { ...options, "command-config": file ?? formerFile }, async (admin) => {
    await printLines(context.stdout, await action(admin));
  });
}

function endpointTable(brokers: readonly BrokerDescription[]): string[] {
  const hostWidth = Math.max(0, ...brokers.map(({ host }) => host.length));
  const rackWidth = Math.max(0, ...brokers.map(({ rack }) => rack?.length ?? 0)) || 10;
  const widths = [10, hostWidth, 10, rackWidth, 10, 15];
  const rows = brokers.map(({ nodeId, host, port, rack, fenced }) => {
    return [nodeId, host, port, rack, fenced ? "fenced" : "unfenced", "broker"];
  });
  return [["ID", "HOST", "PORT", "RACK", "STATE", "ENDPOINT_TYPE"], ...rows].map((cells) =>
    cells.map((cell, column) => String(cell).padEnd(widths[column] ?? 0)).join(" "),
  );
}
