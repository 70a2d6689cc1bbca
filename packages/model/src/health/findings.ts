import type { Sample } from "./facts.ts";
import { sentence } from "./wording.ts";

/** "critical": requests fail now. "warning": redundancy is reduced or at risk. "info": a note. */
export type Severity = "critical" | "warning" | "info";

/** Every kind of finding with its severity, in the order in which they are reported. */
export const severities = {
  "cluster-unreachable": "critical",
  "no-active-controller": "critical",
  "disk-failed": "critical",
  "disk-full": "critical",
  "partitions-offline": "critical",
  "partitions-under-min-isr": "critical",
  "replicas-offline": "critical",
  "replicas-corrupt": "critical",
  "objects-lost": "critical",
  "hanging-transactions": "critical",
  "brokers-down": "warning",
  "brokers-unresponsive": "warning",
  "brokers-fenced": "warning",
  "brokers-refused": "warning",
  "brokers-degraded": "warning",
  "voters-down": "warning",
  "voters-diverged": "warning",
  "voters-lagging": "warning",
  "voters-missing": "warning",
  "partitions-under-replicated": "warning",
  "replicas-on-unregistered-brokers": "warning",
  "replicas-share-hosts": "warning",
  "disk-nearly-full": "warning",
  "clocks-wrong": "warning",
  "work-paused": "warning",
  "committed-records-quarantined": "warning",
  "object-store-failing": "warning",
  "uploads-behind": "warning",
  "restore-unfinished": "warning",
  "backup-overdue": "warning",
  "dead-letters-blocked": "warning",
  "jobs-lost": "warning",
  "jobs-expiring": "warning",
  "scheduled-jobs-overdue": "warning",
  "apps-crashed": "warning",
  "apps-blocked": "warning",
  "apps-dropping-records": "warning",
  "backup-incomplete": "info",
  "jobs-expired": "info",
  "queues-without-workers": "info",
  "apps-failing": "info",
  "apps-skipping-records": "info",
  "unconfirmed-records-quarantined": "info",
  "data-quarantined": "info",
  "brokers-in-maintenance": "info",
  "brokers-draining": "info",
  "config-warnings": "info",
} as const satisfies Record<string, Severity>;

export type FindingCode = keyof typeof severities;

/** One problem, however many nodes or partitions it affects. */
export interface Finding extends Sample {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly message: string;
  /** What to do about it. */
  readonly advice: string;
}

/** Returns a list with the finding, or an empty one if it affects nothing. */
export function finding(
  code: FindingCode,
  { count, examples }: Sample,
  { message, advice }: Pick<Finding, "message" | "advice">,
): Finding[] {
  if (count === 0) return [];
  const severity = severities[code];
  return [
    { code, severity, message: sentence(message), advice: sentence(advice), count, examples },
  ];
}
