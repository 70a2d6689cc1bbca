import { abortable } from "@sordini/base";
import { type ClientApi, SordiniError } from "@sordini/client";
import { appsAmong } from "@sordini/model/internal-topics";
import { listed } from "../errors.ts";
import { reachable } from "../reachable.ts";
import type { AppDescription } from "./description.ts";
import { checkCompactedKeys, checkUnfinishedKeys } from "./moved-keys.ts";
import { inspectDescription } from "./status-topic.ts";

/** What more partitions in a topic would do, in messages for the user. */
export interface AddedPartitionsReport {
  /** The harms that need a confirmation: split keys, reordered records and apps that would stop. */
  readonly risks: readonly string[];
  /** What could not be checked. */
  readonly warnings: readonly string[];
}

const timeoutMs = 10_000;

/**
 * Checks the topic, its groups, and the apps, running or stopped, that the client may describe.
 * `cleanupPolicy` is the topic's new policy, if the same change sets one.
 */
export async function checkAddedPartitions(
  client: ClientApi,
  topic: string,
  { cleanupPolicy }: { readonly cleanupPolicy?: string | undefined } = {},
): Promise<AddedPartitionsReport> {
  const admin = client.admin();
  const listing = await admin.listTopics();
  // The change itself reports a topic that is missing or hidden.
  if (!listing.some(({ name }) => name === topic)) return { risks: [], warnings: [] };
  const risks: string[] = [];
  const warnings: string[] = [];
  const signal = AbortSignal.timeout(timeoutMs);
  const attempt = async <T>(question: string, check: Promise<T>): Promise<T | null> => {
    try {
      return await abortable(check, signal);
    } catch (error) {
      if (!(error instanceof SordiniError || signal.aborted)) throw error;
      warnings.push(`Cannot tell whether ${question}: ${(error as Error).message}`);
      return null;
    }
  };
  const checkApp = async (app: string): Promise<void> => {
    const inspection = inspectDescription(client, app, signal);
    const description = await attempt(`Streams app "${app}" would stop`, inspection);
    const reason = description && reasonToStop(description, topic);
    if (reason) risks.push(`Streams app "${app}" would stop, because ${reason}`);
  };
  const [compacted, unfinished] = await Promise.all([
    attempt("a compacted key would be split", checkCompactedKeys(admin, { topic, cleanupPolicy })),
    attempt("a group has unfinished records", checkUnfinishedKeys(admin, topic)),
    ...appsAmong(listing).map(checkApp),
  ]);
  return {
    risks: [...risks.sort(), compacted ?? [], unfinished?.risk ?? []].flat(),
    warnings: [...warnings.sort(), ...(unfinished?.warnings ?? [])],
  };
}

function reasonToStop({ nodes, subtopologies }: AppDescription, topic: string): string | null {
  const sources = subtopologies.find((each) => each.includes(topic));
  if (sources === undefined) return null;
  const inSubtopology = reachable(
    nodes.filter(({ kind, label }) => kind !== "operator" && sources.includes(label)),
    (input) =>
      nodes.filter(
        ({ kind, inputs }) => kind === "operator" && inputs.some((at) => nodes[at] === input),
      ),
  );
  const stores = [...new Set(inSubtopology.flatMap(({ store }) => store ?? []))];
  if (stores.length > 0) {
    return (
      `keys would move away from their state in ${listed(stores)}. First deploy a version that ` +
      "repartitions the topic, with keyBy for a stream or { repartition: true } for a table, and " +
      "that has new names for the stores which read it. Its plan() says what else must be new."
    );
  }
  const others = sources.filter((each) => each !== topic);
  if (others.length === 0) return null;
  return `it needs the same number of partitions in ${listed(others)}, and then a restart.`;
}
