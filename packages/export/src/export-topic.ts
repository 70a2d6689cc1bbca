import { hash } from "node:crypto";
import { abortable, sleep } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import { systemTimers } from "@sordini/platform/system";
import type { ExportedFile } from "./claim-chain.ts";
import { type CommittedEnd, findCommittedEnds } from "./committed-ends.ts";
import { type Destination, ExportError } from "./destination.ts";
import type { Manifest } from "./documents.ts";
import { Exporter } from "./exporter.ts";
import { loadFormat } from "./formats/index.ts";
import { openManifest } from "./manifest.ts";
import { Retries } from "./retries.ts";

export interface ExportOptions {
  readonly client: ClientApi;
  readonly topic: string;
  readonly destination: Destination;
  readonly format: "jsonl" | "parquet";
  /** The start of the name of the group in which the destination's exporters share partitions. */
  readonly groupPrefix: string;
  /** The size at which a file ends. */
  readonly fileBytes: number;
  /** How long a record may wait for a file to fill. */
  readonly maxDelayMs: number;
  /** Whether to resolve once everything that was committed before the call is exported. */
  readonly exitsAtEnd: boolean;
  /** How long to retry an error. */
  readonly retryMs: number;
  /** Whether to warn, instead of failing, if records were deleted before they were exported. */
  readonly skipsDeleted: boolean;
  /** Aborting it discards the open files, whose records the next export reads again. */
  readonly signal: AbortSignal;
  /** Called once the destination has been checked, with the name of the group. */
  readonly onStart?: (group: string) => void;
  readonly onFile: (file: ExportedFile) => void;
  readonly warn: (message: string) => void;
}

/**
 * Writes each committed record of a topic to the destination exactly once, however many processes
 * do so at the same time. Rejects with the signal's reason, an ExportError or an error of the SDK.
 */
export async function exportTopic(given: ExportOptions): Promise<void> {
  const { client, topic, destination, format, exitsAtEnd } = given;
  const stop = new AbortController();
  const signal = AbortSignal.any([given.signal, stop.signal]);
  const options = { ...given, admin: client.admin(), stop, signal };
  const retries = new Retries(options);
  let manifest: Manifest | null = null;
  while (manifest === null) {
    await sleep(systemTimers, retries.waitMs, signal);
    manifest = await retries.attempt(() => abortable(openManifest(options.admin, given), signal));
  }
  // No one else may have this group: they would get only some partitions, and wrong offsets.
  const identity = hash("sha256", manifest.id + destination.paths.files).slice(0, 12);
  const group = `${given.groupPrefix}${topic.slice(0, 200)}-${identity}`;
  given.onStart?.(group);
  if (manifest.version === 1) {
    given.warn(
      `${destination.paths.files} keeps the layout and columns of 1.0.0-rc.5, in which Spark and ` +
        "Trino find no rows. To get a layout that they read, export to a new destination.",
    );
  }
  const fileFormat = await loadFormat(format, { ...options, version: manifest.version });
  const committed = exitsAtEnd ? await abortable(findCommittedEnds(options), signal) : null;
  const ends = committed && new Map(committed.map(({ partition, end }) => [partition, end]));
  await using exporter = new Exporter({ ...options, group, manifest, fileFormat, ends });
  await exporter.run().finally(() => stop.abort());
  reportOpenTransactions(committed ?? [], given);
}

function reportOpenTransactions(ends: readonly CommittedEnd[], { topic, warn }: ExportOptions) {
  const open = ends.filter(({ end, logEnd }) => end < logEnd);
  if (open.length === 0) return;
  const ranges = open.map(
    ({ partition, end, logEnd }) => `${topic}-${partition} (offsets ${end} to ${logEnd - 1})`,
  );
  const message =
    `An open transaction held back the end of ${ranges.slice(0, 5).join(", ")}` +
    `${ranges.length > 5 ? ` and ${ranges.length - 5} more` : ""}. ` +
    "Export again when it has ended; `sordini txn list` shows it.";
  if (!open.some(({ mayHideCommitted }) => mayHideCommitted)) return warn(message);
  throw new ExportError(`${message} Records that other producers wrote after it are waiting too.`);
}
