import type { NodeId } from "@sordini/base";
import { type BrokerReport, type PauseKind, pauseKinds } from "./facts.ts";
import { type Finding, finding } from "./findings.ts";
import { listed, merged, nodes, sampleOfBrokers } from "./wording.ts";

/** What each pause stops, and how an operator ends it (docs/design/compaction.md#paused-work). */
const texts: Record<PauseKind, { readonly what: string; readonly wayOut: string }> = {
  expiry: {
    what: "Retention by time is delayed, and tombstones, offsets and backups do not expire",
    wayOut: "Start a broker on another machine, or unregister those that are gone for good.",
  },
  scheduler: {
    what: "Delayed records are neither accepted nor delivered",
    wayOut: "Delayed records resume once the clocks of two machines agree.",
  },
  retention: {
    what: "Retention fails",
    wayOut: "Repair the disk or the object store that the error names. Retention then resumes.",
  },
  compaction: {
    what: "Compaction fails",
    wayOut: "Free disk space, or repair the log that the error names. Compaction then resumes.",
  },
  tombstones: {
    what: "Tombstones are kept until every replica has compacted past them",
    wayOut: "Start those brokers and enable their log cleaner, or move their replicas.",
  },
  localRetention: {
    what: "Uploaded records stay on disk",
    wayOut: "Check the object store, and that the topic has remote.storage.enable=true.",
  },
  tieringChange: {
    what: "A change of remote.storage.enable has not taken effect",
    wayOut: "Check the object store, and start every replica of the partition.",
  },
};

/** Reports the background work that the brokers have paused. */
export function checkPauses(reports: readonly (BrokerReport & { nodeId: NodeId })[]): Finding[] {
  const all = reports.flatMap(({ nodeId, pauses = [] }) =>
    pauses.map((pause) => ({ ...pause, nodeId })),
  );
  const kinds = pauseKinds.filter((kind) => all.some((each) => each.kind === kind));
  const messages = kinds.map((kind) => {
    const found = all.filter((each) => each.kind === kind);
    const nodeIds = found.map(({ nodeId }) => nodeId);
    return `${texts[kind].what} on ${nodes("broker", nodeIds)}: ${listed(merged(found))}`;
  });
  const { subjects = [] } = sampleOfBrokers([...new Set(all.map(({ nodeId }) => nodeId))]);
  return finding(
    "work-paused",
    { ...merged(all), subjects },
    {
      message: messages.join(". "),
      advice: kinds.map((kind) => texts[kind].wayOut).join(" "),
    },
  );
}
