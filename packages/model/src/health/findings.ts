import type { Sample } from "./facts.ts";
import type { FindingSubject } from "./types.ts";
import { sentence } from "./wording.ts";

/** "critical": requests fail now. "warning": redundancy is reduced or at risk. "info": a note. */
export type Severity = "critical" | "warning" | "info";

/** Lost and overdue jobs are listed here, because the brokers have promised to deliver them. */
const ofCluster = {
  "cluster-unreachable": "critical",
  "no-active-controller": "critical",
  "brokers-share-address": "critical",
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
  "controllers-standalone": "warning",
  "partitions-under-replicated": "warning",
  "replicas-on-unregistered-brokers": "warning",
  "replicas-share-hosts": "warning",
  "disk-nearly-full": "warning",
  "certificates-expiring": "warning",
  "security-downgrade-allowed": "warning",
  "schemas-misconfigured": "warning",
  "clocks-wrong": "warning",
  "work-paused": "warning",
  "committed-records-quarantined": "warning",
  "object-store-failing": "warning",
  "uploads-behind": "warning",
  "restore-unfinished": "warning",
  "backup-overdue": "warning",
  "jobs-lost": "warning",
  "scheduled-jobs-overdue": "warning",
  "topics-unreplicated": "info",
  "internal-topics-unreplicated": "info",
  "metadata-unreplicated": "info",
  "backup-incomplete": "info",
  "unconfirmed-records-quarantined": "info",
  "data-quarantined": "info",
  "brokers-in-maintenance": "info",
  "brokers-draining": "info",
  "config-warnings": "info",
} as const satisfies Record<string, Severity>;

/** The findings about groups, queues and Streams apps, which can occur on healthy nodes. */
const ofApplications = {
  "dead-letters-blocked": "warning",
  "jobs-expiring": "warning",
  "unread-records-deleted": "warning",
  "unread-records-expiring": "warning",
  "apps-crashed": "warning",
  "apps-blocked": "warning",
  "apps-dropping-records": "warning",
  "jobs-expired": "info",
  "queues-without-workers": "info",
  "apps-failing": "info",
  "apps-skipping-records": "info",
} as const satisfies Record<string, Severity>;

/** Every kind of finding with its severity, in the order in which they are reported. */
export const severities = { ...ofCluster, ...ofApplications };

export type FindingCode = keyof typeof severities;

/** Only the findings about the cluster decide its status. */
type FindingScope = "cluster" | "application";

/** Returns what the findings with this code are about. */
export function scopeOf(code: string): FindingScope {
  return code in ofApplications ? "application" : "cluster";
}

/** One problem, however many nodes or partitions it affects. */
export interface Finding extends Sample {
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly scope: FindingScope;
  readonly message: string;
  /** What to do about it. */
  readonly advice: string;
  readonly subjects: readonly FindingSubject[];
}

/** Returns a list with the finding, or an empty one if it affects nothing. */
export function finding(
  code: FindingCode,
  { count, examples, subjects = [] }: Sample,
  { message, advice }: Pick<Finding, "message" | "advice">,
): Finding[] {
  if (count === 0) return [];
  const distinct = new Map(subjects.map((each) => [`${each.kind} ${each.name}`, each]));
  return [
    {
      code,
      severity: severities[code],
      scope: scopeOf(code),
      message: sentence(message),
      advice: sentence(advice),
      count,
      examples,
      subjects: [...distinct.values()],
    },
  ];
}
