// A manifest records the parts of a topology that its stored data depends on. An instance compares
// its own manifest with the recorded one before it starts.

import { counted } from "@sordini/base";
import { statusPartitions } from "@sordini/model";
import { statusTopicOf } from "@sordini/model/internal-topics";
import type { Plan, PlanNode, Subtopology } from "../contracts/plan.ts";
import { listed } from "../errors.ts";

export interface Manifest {
  readonly sources: readonly SourceManifest[];
  readonly stores: readonly StoreManifest[];
}

export interface SourceManifest {
  readonly topic: string;
  readonly role: "input" | "repartition";
  /** The number of tasks that read the topic. */
  readonly partitions: number;
}

export interface StoreManifest {
  readonly name: string;
  readonly changelogTopic: string;
  readonly layout: string;
  readonly partitions: number;
  /** The topics whose records reach the store without passing through another topic. */
  readonly sources: readonly string[];
}

/** Any internal topic but the metadata topic. */
export interface InternalTopic {
  readonly name: string;
  readonly kind: "changelog" | "repartition" | "status";
  readonly partitions: number;
}

/** The differences between two manifests, with one sentence for each. */
export interface ManifestChanges {
  /** The changes after which the stored data would be lost or misread. */
  readonly conflicts: readonly string[];
  /** The changes that are safe once no instance runs the recorded topology. */
  readonly additions: readonly string[];
}

/** Builds a manifest that does not depend on the order in which the topology was defined. */
export function manifestOf(
  plan: Plan,
  partitionCounts: ReadonlyMap<Subtopology, number>,
): Manifest {
  const sources: SourceManifest[] = [];
  const stores: StoreManifest[] = [];
  for (const subtopology of plan.subtopologies) {
    const partitions = partitionCounts.get(subtopology) as number;
    for (const { topicName, isRepartition } of subtopology.sources) {
      sources.push({ topic: topicName, role: isRepartition ? "repartition" : "input", partitions });
    }
    for (const { name, changelogTopic, layout } of subtopology.stores) {
      const feeding = sourcesOfStore(subtopology, name);
      stores.push({ name, changelogTopic, layout, partitions, sources: feeding });
    }
  }
  return {
    sources: sources.sort((a, b) => (a.topic < b.topic ? -1 : 1)),
    stores: stores.sort((a, b) => (a.name < b.name ? -1 : 1)),
  };
}

function sourcesOfStore({ nodes, time }: Subtopology, store: string): string[] {
  for (const [topic, timed] of time?.repartitions ?? []) if (timed.store === store) return [topic];
  const upstream = new Set<PlanNode>(
    nodes.filter((node) => node.kind === "operator" && node.store === store),
  );
  // The iteration also visits the nodes that it adds.
  for (const node of upstream) for (const input of node.inputs) upstream.add(input);
  return [...upstream].flatMap((node) => (node.kind === "source" ? [node.topicName] : [])).sort();
}

export function internalTopicsOf(app: string, manifest: Manifest | null): InternalTopic[] {
  if (manifest === null) return [];
  const changelogs = manifest.stores.map(({ changelogTopic, partitions }): InternalTopic => {
    return { name: changelogTopic, kind: "changelog", partitions };
  });
  const repartitions = repartitionsOf(manifest).map(({ topic, partitions }): InternalTopic => {
    return { name: topic, kind: "repartition", partitions };
  });
  return [
    ...changelogs,
    ...repartitions,
    { name: statusTopicOf(app), kind: "status", partitions: Object.keys(statusPartitions).length },
  ];
}

/** Returns the names of the user's topics that the app reads. */
export function inputsOf({ sources }: Manifest): string[] {
  return sources.filter(({ role }) => role === "input").map(({ topic }) => topic);
}

function repartitionsOf({ sources }: Manifest): SourceManifest[] {
  return sources.filter(({ role }) => role === "repartition");
}

/** Lists the changes that affect stored data. Stateless changes are in neither list. */
export function compareManifests(recorded: Manifest, wanted: Manifest): ManifestChanges {
  const stores = compareStores(recorded.stores, wanted.stores);
  const topics = compareRepartitions(repartitionsOf(recorded), repartitionsOf(wanted));
  return {
    conflicts: [...stores.conflicts, ...topics.conflicts],
    additions: [...stores.additions, ...topics.additions],
  };
}

function compareStores(
  recorded: readonly StoreManifest[],
  wanted: readonly StoreManifest[],
): ManifestChanges {
  const conflicts = recorded.flatMap((before) => {
    const after = wanted.find(({ name }) => name === before.name);
    if (after === undefined) return [`Store "${before.name}" was removed or renamed.`];
    return storeConflicts(before, after);
  });
  const additions = wanted.flatMap((after) => {
    const before = recorded.find(({ name }) => name === after.name);
    if (before === undefined) return [`Store "${after.name}" is new.`];
    const added = after.sources.filter((topic) => !before.sources.includes(topic));
    return added.length === 0 ? [] : [`Store "${after.name}" now also reads ${listed(added)}.`];
  });
  return { conflicts, additions };
}

function storeConflicts(before: StoreManifest, after: StoreManifest): string[] {
  const store = `Store "${before.name}"`;
  const conflicts: string[] = [];
  if (before.layout !== after.layout) {
    conflicts.push(`${store} has changed from "${before.layout}" to "${after.layout}".`);
  }
  if (before.partitions !== after.partitions) {
    conflicts.push(
      `${store} has ${counted(before.partitions, "partition")}, but its input now has ` +
        `${after.partitions}, so its keys would be in the wrong partitions.`,
    );
  }
  // If all sources have changed, as after a new `keyBy`, the stored keys have another meaning.
  if (!before.sources.some((topic) => after.sources.includes(topic))) {
    conflicts.push(
      `${store} was computed from ${listed(before.sources)}, but now reads ` +
        `${listed(after.sources)}.`,
    );
  }
  return conflicts;
}

function compareRepartitions(
  recorded: readonly SourceManifest[],
  wanted: readonly SourceManifest[],
): ManifestChanges {
  const conflicts = recorded.flatMap(({ topic, partitions }) => {
    const after = wanted.find((each) => each.topic === topic);
    if (after === undefined) {
      return [`The keyBy that writes to "${topic}" was removed or renamed.`];
    }
    if (after.partitions === partitions) return [];
    return [
      `Topic "${topic}" has ${counted(partitions, "partition")}, but the topics that are read ` +
        `with it now have ${after.partitions}.`,
    ];
  });
  const additions = wanted
    .filter(({ topic }) => !recorded.some((each) => each.topic === topic))
    .map(({ topic }) => `The keyBy that writes to "${topic}" is new.`);
  return { conflicts, additions };
}
