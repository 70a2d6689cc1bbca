import type { NodeId } from "@sordini/base";
import type {
  ClusterFacts,
  ConfigReport,
  MetadataSource,
  NodeSettings,
  RiskySettings,
} from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { nodes, sampleOf, sampleOfBrokers, sentence } from "./wording.ts";

type Report = ConfigReport & { readonly nodeId: NodeId };

/** Lists the warnings about settings. A warning that several brokers share appears once. */
export function checkConfigs(reports: readonly Report[]): Finding[] {
  const warned = new Map<string, NodeId[]>();
  for (const { nodeId, configWarnings = [] } of reports) {
    for (const text of configWarnings) warned.set(text, [...(warned.get(text) ?? []), nodeId]);
  }
  const sample = sampleOf([...warned].map(([text, ids]) => `${nodes("broker", ids)}: ${text}`));
  const omitted = sample.count - sample.examples.length;
  const lines = omitted > 0 ? [...sample.examples, `and ${omitted} more`] : sample.examples;
  const { subjects = [] } = sampleOfBrokers([...new Set([...warned.values()].flat())]);
  return finding(
    "config-warnings",
    { ...sample, subjects },
    {
      message: lines.map(sentence).join(" "),
      advice: "Check these settings. The log of each node has all warnings about its static ones.",
    },
  );
}

/** Names the brokers that cannot establish a trusted connection to any other. */
export function checkRefusals(reports: readonly Report[]): Finding[] {
  const refused = reports.filter(({ peerRefusal = "" }) => peerRefusal !== "");
  const nodeIds = refused.map(({ nodeId }) => nodeId);
  return finding("brokers-refused", sampleOfBrokers(nodeIds), {
    message: `No other broker has a trusted connection from ${nodes("broker", nodeIds)}.`,
    advice: refused[0]?.peerRefusal ?? "",
  });
}

/** Names the controllers whose settings list no other controller, although another one votes. */
export function checkStandalone(
  settings: readonly NodeSettings[],
  source: MetadataSource,
): Finding[] {
  if (!("quorum" in source) || source.quorum === null) return [];
  const { voters, observers } = source.quorum;
  const standalone = idsWith(settings, "isStandalone").filter(
    (id) =>
      [...voters, ...observers].some(({ nodeId }) => nodeId === id) &&
      voters.some(({ nodeId }) => nodeId !== id),
  );
  return finding("controllers-standalone", sampleOf(standalone), {
    message:
      `The settings of ${nodes("controller", standalone)} list no other controller. With an ` +
      "empty disk, such a node starts a second cluster, and the records sent to it are lost.",
    advice:
      "List all controllers in its `controller.quorum.voters`, or in its " +
      "`controller.quorum.bootstrap.servers` if it has only that, and restart it. " +
      "`sordini quorum status` shows their addresses.",
  });
}

/** Names the nodes on which `sordini.security.allow.downgrade` is still on. */
export function checkDowngrades(settings: readonly NodeSettings[]): Finding[] {
  const nodeIds = idsWith(settings, "allowsDowngrade");
  return finding("security-downgrade-allowed", sampleOf(nodeIds), {
    message:
      `\`sordini.security.allow.downgrade\` is true on ${nodes("node", nodeIds)}. Such a node ` +
      "can start with less security than before, and can send its login without TLS.",
    advice: "Once you have finished changing the listeners, remove the setting and restart.",
  });
}

/** A node with both roles reports twice while its broker is fenced. */
function idsWith(settings: readonly NodeSettings[], key: keyof RiskySettings): NodeId[] {
  return [...new Set(settings.filter((each) => each[key] === true).map(({ nodeId }) => nodeId))];
}

/** Warns if `_schemas` cannot store the schema registry. The policy is the more urgent fault. */
export function checkSchemasTopic({ schemasTopic }: ClusterFacts): Finding[] {
  if (schemasTopic === undefined) return [];
  const { partitions, policy } = schemasTopic;
  const sample = { count: Number(partitions > 1 || policy !== "compact"), examples: [] };
  if (policy === "compact") {
    return finding("schemas-misconfigured", sample, {
      message: `\`_schemas\` has ${partitions} partitions, so the schema registry is read-only.`,
      advice:
        "Export the schemas, delete the topic, and import them with their ids. " +
        "If the topic is a mirror, promote it first.",
    });
  }
  return finding("schemas-misconfigured", sample, {
    message:
      "The `cleanup.policy` of `_schemas` is not `compact`, so retention can delete schemas, " +
      "and the schema registry is read-only.",
    advice: "Run `sordini topic alter _schemas --config cleanup.policy=compact`.",
  });
}
