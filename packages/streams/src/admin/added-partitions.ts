import { abortable } from "@sordini/base";
import { type ClientApi, SordiniError } from "@sordini/client";
import { appsAmong } from "@sordini/model/internal-topics";
import { listed } from "../errors.ts";
import { reachable } from "../reachable.ts";
import type { AppDescription } from "./description.ts";
import { inspectDescription } from "./status-topic.ts";

/** What more partitions in a topic would do to Streams apps, in one message for each app. */
export interface AddedPartitionsReport {
  /** The apps that would stop. */
  readonly broken: readonly string[];
  /** The apps that could drop records as late, or whose description could not be read. */
  readonly warnings: readonly string[];
}

const timeoutMs = 10_000;

/** Checks the apps, running or stopped, whose status topic the client may describe. */
export async function checkAddedPartitions(
  client: ClientApi,
  topic: string,
): Promise<AddedPartitionsReport> {
  const broken: string[] = [];
  const warnings: string[] = [];
  const apps = appsAmong(await client.admin().listTopics());
  const signal = AbortSignal.timeout(timeoutMs);
  const check = async (app: string): Promise<void> => {
    try {
      const description = await abortable(inspectDescription(client, app, signal), signal);
      const reason = description && reasonToStop(description, topic);
      if (reason) broken.push(`Streams app "${app}" would stop, because ${reason}`);
      else if (description && sendsWatermarks(description, topic)) {
        warnings.push(
          `If Streams app "${app}" is running, it can drop the first records of the new ` +
            "partitions as late. Stop it first, or write to the topic only once it reads them.",
        );
      }
    } catch (error) {
      if (!(error instanceof SordiniError || signal.aborted)) throw error;
      const { message } = error as Error;
      warnings.push(`Cannot tell whether Streams app "${app}" would stop: ${message}`);
    }
  };
  await Promise.all(apps.map(check));
  return { broken: broken.sort(), warnings: warnings.sort() };
}

/** Whether the app reads the topic, and combines the watermarks of partitions behind a `keyBy`. */
function sendsWatermarks({ stores, subtopologies }: AppDescription, topic: string): boolean {
  return (
    subtopologies.flat().includes(topic) &&
    stores.some(({ layout }) => layout.startsWith("watermarks"))
  );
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
