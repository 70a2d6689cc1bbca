import type { NodeId } from "@sordini/base";
import type { ConfigReport } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { nodes, sampleOf, sentence } from "./wording.ts";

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
  return finding("config-warnings", sample, {
    message: lines.map(sentence).join(" "),
    advice: "Check these settings. The log of each node has all warnings about its static ones.",
  });
}

/** Names the brokers that cannot establish a trusted connection to any other. */
export function checkRefusals(reports: readonly Report[]): Finding[] {
  const refused = reports.filter(({ peerRefusal = "" }) => peerRefusal !== "");
  const nodeIds = refused.map(({ nodeId }) => nodeId);
  return finding("brokers-refused", sampleOf(nodeIds), {
    message: `No other broker has a trusted connection from ${nodes("broker", nodeIds)}.`,
    advice: refused[0]?.peerRefusal ?? "",
  });
}
