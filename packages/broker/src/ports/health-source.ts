import type { Resource } from "@sordini/metadata";
import type { FindingSubject } from "@sordini/model";
import {
  type BrokerReport,
  examplesMax,
  type FeatureFacts,
  type Sample,
} from "@sordini/model/health";
import type { Pause } from "../admission/large-requests.ts";

/**
 * Contributes facts to a broker's health report. To report something new, add a field to
 * `BrokerReport` and to `readReport`, return it from a source, and add a rule to
 * "@sordini/model/health". The CLI, the console, the metrics and the simulator then all show the
 * finding. A source never rejects.
 */
export type HealthSource = (
  scope: HealthScope,
) => Partial<BrokerReport> | Promise<Partial<BrokerReport>>;

/** Contributes facts about the whole cluster. It may call other brokers, for 3 s in total. */
export type ClusterHealthSource = (scope: HealthScope) => Promise<FeatureFacts>;

/** What a source knows about the caller that collects the facts. */
export interface HealthScope {
  readonly pause: Pause;
  /** Whether the caller may see the name of a topic. */
  readonly mayName: (topic: string) => boolean;
  readonly mayNameGroup: (groupId: string) => boolean;
  /** Whether the caller may see the configs of a topic or a group. */
  readonly mayDescribeConfigs: (resource: Resource) => boolean;
}

/** The permissions of a caller to which no ACL applies. */
export const everythingVisible: Omit<HealthScope, "pause"> = {
  mayName: () => true,
  mayNameGroup: () => true,
  mayDescribeConfigs: () => true,
};

/**
 * Counts the items that `describe` selects, in time slices. It keeps the `text` of the first few
 * whose topic the caller may see.
 */
export async function sampleItems<Item>(
  { pause, mayName }: HealthScope,
  items: Iterable<Item>,
  describe: (item: Item) => { readonly topic: string; readonly text: string } | false,
): Promise<Sample> {
  const examples: string[] = [];
  const subjects: FindingSubject[] = [];
  let count = 0;
  for (const item of items) {
    const found = describe(item);
    if (found) count += 1;
    if (found && examples.length < examplesMax && mayName(found.topic)) {
      examples.push(found.text);
      subjects.push({ kind: "topic", name: found.topic });
    }
    const paused = pause();
    if (paused !== undefined) await paused;
  }
  return { count, examples, ...(subjects.length > 0 && { subjects }) };
}

/** A sample that is still being collected. */
export interface GrowingSample {
  count: number;
  readonly examples: string[];
  readonly subjects: FindingSubject[];
}

export function emptySample(): GrowingSample {
  return { count: 0, examples: [], subjects: [] };
}
