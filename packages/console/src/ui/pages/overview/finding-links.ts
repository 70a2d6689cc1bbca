import type { FindingSubject, HealthFinding } from "@sordini/client";
import type { FindingCode } from "@sordini/model/health";
import { type LabeledLink, link } from "../../routing/links.ts";

/** Returns a link to each thing that a finding names, and to a list if those are not enough. */
export function linksOf({ code, count, examples, subjects = [] }: HealthFinding): LabeledLink[] {
  const view = views[code as FindingCode];
  const named = subjects.map((subject) => linkTo(subject, view));
  const isListOfSubjects = [brokers, topics, groups, queues, apps].includes(view);
  const namesAll = named.length > 0 && count <= examples.length;
  return isListOfSubjects && namesAll ? named : [view, ...named];
}

function linkTo({ kind, name }: FindingSubject, view: LabeledLink): LabeledLink {
  switch (kind) {
    case "broker":
      return { label: `Broker ${name}`, href: link("broker", { nodeId: name }) };
    case "queue":
      return { label: `Queue ${name}`, href: link("queue", { group: name }) };
    case "app":
      return { label: `App ${name}`, href: link("app", { app: name }) };
    case "topic":
      return view === groups
        ? { label: `Groups of ${name}`, href: link("topicGroups", { topic: name }) }
        : { label: `Topic ${name}`, href: link("topicPartitions", { topic: name }) };
  }
}

const brokers = { label: "Show brokers", href: link("brokers") };
const quorum = { label: "Show quorum", href: link("quorum") };
const topics = { label: "Show topics", href: link("topics", { internal: 1 }) };
const groups = { label: "Show groups", href: link("groups") };
const queues = { label: "Show queues", href: link("queues") };
const apps = { label: "Show apps", href: link("apps") };
const backups = { label: "Show backups", href: link("backups") };
const moves = { label: "Show moves", href: link("moves") };
const transactions = { label: "Show transactions", href: link("transactions", { open: 1 }) };

/** The view in which each kind of problem can be examined or fixed. */
const views: Readonly<Record<FindingCode, LabeledLink>> = {
  "cluster-unreachable": brokers,
  "no-active-controller": quorum,
  "disk-failed": brokers,
  "disk-full": brokers,
  "partitions-offline": topics,
  "partitions-under-min-isr": topics,
  "replicas-corrupt": brokers,
  "replicas-offline": brokers,
  "hanging-transactions": transactions,
  "brokers-share-address": brokers,
  "brokers-down": brokers,
  "brokers-unresponsive": brokers,
  "brokers-fenced": brokers,
  "brokers-degraded": brokers,
  "voters-down": quorum,
  "voters-diverged": quorum,
  "voters-lagging": quorum,
  "voters-missing": quorum,
  "controllers-standalone": quorum,
  "metadata-unreplicated": quorum,
  "topics-unreplicated": topics,
  "internal-topics-unreplicated": topics,
  "partitions-under-replicated": topics,
  "replicas-on-unregistered-brokers": moves,
  "disk-nearly-full": brokers,
  "certificates-expiring": brokers,
  "security-downgrade-allowed": brokers,
  "schemas-misconfigured": {
    label: "Show settings",
    href: link("topicConfigs", { topic: "_schemas" }),
  },
  "clocks-wrong": brokers,
  "work-paused": brokers,
  "brokers-refused": brokers,
  "config-warnings": brokers,
  "committed-records-quarantined": brokers,
  "data-quarantined": brokers,
  "unconfirmed-records-quarantined": brokers,
  "brokers-in-maintenance": brokers,
  "replicas-share-hosts": moves,
  "brokers-draining": moves,
  "object-store-failing": backups,
  "objects-lost": backups,
  "uploads-behind": backups,
  "restore-unfinished": backups,
  "backup-overdue": backups,
  "backup-incomplete": backups,
  "dead-letters-blocked": queues,
  "apps-crashed": apps,
  "apps-blocked": apps,
  "apps-dropping-records": apps,
  "apps-failing": apps,
  "apps-skipping-records": apps,
  "unread-records-deleted": groups,
  "unread-records-expiring": groups,
  "jobs-lost": queues,
  "jobs-expiring": queues,
  "jobs-expired": queues,
  "queues-without-workers": queues,
  "scheduled-jobs-overdue": topics,
};
