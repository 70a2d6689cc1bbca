import type { HealthCheck, HealthOptions, SkippedHealthChecks } from "./types.ts";
import type { BrokerFacts, ClusterFacts, MetadataSource } from "./facts.ts";
import { type Finding, severities } from "./findings.ts";
import { checkApps, skippedApps } from "./app-rules.ts";
import { checkCertificates } from "./certificate-rules.ts";
import { checkClocks } from "./clock-rules.ts";
import {
  checkConfigs,
  checkDowngrades,
  checkRefusals,
  checkSchemasTopic,
  checkStandalone,
} from "./config-rules.ts";
import { checkAddresses, checkBrokerModes, checkBrokers, checkControllers } from "./node-rules.ts";
import { checkBackups, checkRestores, checkUploads } from "./object-store-rules.ts";
import { checkAssignments, checkHosts, checkPartitions } from "./partition-rules.ts";
import { checkPauses } from "./pause-rules.ts";
import { checkQueues, checkSchedules, skippedQueues } from "./queue-rules.ts";
import { checkReaders } from "./reader-rules.ts";
import { checkRedundancy } from "./redundancy-rules.ts";
import { checkDisks, checkLogs, checkQuarantines } from "./storage-rules.ts";
import { nodes, sentence } from "./wording.ts";

export interface HealthAssessment {
  /** "unknown" means that nothing is wrong as far as the checks that were made can tell. */
  readonly status: "healthy" | "unhealthy" | "unknown";
  /** The findings about the cluster come first, and each scope starts with its most severe. */
  readonly findings: readonly Finding[];
  readonly skipped: readonly SkippedHealthChecks[];
}

const localChecks: readonly HealthCheck[] = ["disks", "logs", "transactions"];
const findingOrder: readonly string[] = Object.keys(severities);

/** Applies every health rule. The cluster is healthy only if all checks could be made. */
export function assessHealth(
  facts: ClusterFacts,
  { maxDiskUsedPercent = 90, voters }: HealthOptions = {},
): HealthAssessment {
  const { source, brokers } = facts;
  const reports = brokers.flatMap(({ nodeId, probe }) =>
    probe.kind === "report" ? [{ ...probe, nodeId }] : [],
  );
  const settings = [...reports, ...(facts.controllerSettings ?? [])];
  const findings = [
    ...checkControllers(source, voters),
    ...checkBrokers(brokers),
    ...checkAddresses(brokers),
    ...checkBrokerModes(brokers),
    ...checkPartitions(facts),
    // Public metadata omits the brokers that lack the caller's listener.
    ...(source.kind === "public" ? [] : checkAssignments(facts)),
    ...checkHosts(facts),
    ...checkRedundancy(facts, voters),
    ...checkCertificates([...reports, ...(facts.controllerCertificates ?? [])]),
    ...checkClocks(reports),
    ...checkPauses(reports),
    ...checkConfigs(reports),
    ...checkStandalone(settings, source),
    ...checkDowngrades(settings),
    ...checkSchemasTopic(facts),
    ...checkRefusals(reports),
    ...checkDisks(reports, maxDiskUsedPercent),
    ...checkLogs(reports),
    ...checkQuarantines([...reports, facts].flatMap(({ quarantined = [] }) => quarantined)),
    ...checkUploads(reports),
    ...checkRestores(facts),
    ...checkBackups(reports),
    ...checkSchedules(reports),
    ...checkQueues(facts.queues ?? []),
    ...checkReaders(facts),
    ...checkApps(facts),
  ].sort((a, b) => findingOrder.indexOf(a.code) - findingOrder.indexOf(b.code));
  const skipped = [...skippedForSource(source), ...skippedOnBrokers(brokers)];
  // Skipped queues and apps leave the status as it is, because a new one must not fail the
  // check of an operator who may describe only the cluster.
  const isKnown = skipped.length === 0;
  skipped.push(...skippedQueues(facts, reports), ...skippedApps(facts));
  if (findings.some(({ scope, severity }) => scope === "cluster" && severity !== "info")) {
    return { status: "unhealthy", findings, skipped };
  }
  return { status: isKnown ? "healthy" : "unknown", findings, skipped };
}

function skippedForSource(source: MetadataSource): SkippedHealthChecks[] {
  switch (source.kind) {
    case "current":
      return [];
    case "stale": {
      const reason = "No broker could confirm its metadata, so this is the last known state.";
      return [
        { checks: source.quorum === null ? ["quorum", "partitions"] : ["partitions"], reason },
      ];
    }
    case "public": {
      const limits = "Only the leaders and ISRs of the topics that you may describe were checked.";
      return [{ checks: ["quorum", "partitions"], reason: `${sentence(source.reason)} ${limits}` }];
    }
    case "none": {
      const checks = ["brokers", "quorum", "partitions", ...localChecks] as const;
      return [{ checks, reason: "No broker provides metadata." }];
    }
  }
}

function skippedOnBrokers(brokers: readonly BrokerFacts[]): SkippedHealthChecks[] {
  return (["silent", "refused"] as const).flatMap((kind) => {
    const failed = brokers.flatMap(({ nodeId, probe }) =>
      probe.kind === kind ? [{ nodeId, reason: probe.reason }] : [],
    );
    const [first] = failed;
    if (first === undefined) return [];
    const nodeIds = failed.map(({ nodeId }) => nodeId);
    const reason = sentence(`No report from ${nodes("broker", nodeIds)}: ${first.reason}`);
    return [{ checks: localChecks, reason }];
  });
}
