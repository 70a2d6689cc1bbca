// What the reconciler has found is kept in the store, so that it is known even after the cluster
// has been lost. A changed report gets a new name, and the last name counts.

import type { Rng, Uuid } from "@sordini/base";
import type { BackupSummary } from "@sordini/model";
import * as v from "valibot";
import {
  getDocument,
  putDocument,
  quantity,
  type ReadPorts,
  type WritePorts,
} from "./documents.ts";
import { getListingStart, putListingStart } from "./listing-starts.ts";
import { callOptionsFor, listAll, type ListedObject } from "./object-store.ts";
import { nullIfLost } from "./retries.ts";

const lossEntries = { topicId: v.string(), partition: quantity, problem: v.string() };

const reportSchema = v.object({
  /** The partitions whose current copy needs a lost object. */
  copies: v.array(v.object(lossEntries)),
  /** The backups from `firstId` to `lastId`, inclusive, need a lost object of the partition. */
  backups: v.array(v.object({ ...lossEntries, firstId: v.string(), lastId: v.string() })),
  /** The deleted topics that still have objects. The metadata forgets old deletions. */
  deletedTopics: v.array(v.string()),
});

export type LossReport = v.InferOutput<typeof reportSchema>;

const problemsMax = 10;
/** A listing passes the delete markers of at most this many earlier reports. */
const reportsPerNote = 100;

/** Returns the report of a store in which nothing has been lost. */
export function emptyLossReport(): LossReport {
  return { copies: [], backups: [], deletedTopics: [] };
}

/** Reads the newest report, or returns an empty one. Rejects with an ObjectStoreError. */
export async function getLossReport(ports: ReadPorts, clusterId: Uuid): Promise<LossReport> {
  for (let tried = ""; ;) {
    // The reconciler may replace the report between the listing and the download.
    const newest = (await listReports(ports, clusterId)).at(-1);
    if (newest === undefined || newest.name === tried) return emptyLossReport();
    const report = await nullIfLost(() => getDocument(ports, newest, reportSchema));
    if (report !== null) return report;
    tried = newest.name;
  }
}

/** Stores a report, and deletes the earlier ones. Rejects with an ObjectStoreError. */
export async function putLossReport(
  ports: WritePorts & { readonly rng: Rng },
  clusterId: Uuid,
  report: LossReport,
): Promise<void> {
  const prefix = prefixOf(clusterId);
  const earlier = await listReports(ports, clusterId);
  const number = Number.parseInt(earlier.at(-1)?.name.slice(prefix.length) ?? "0", 10) + 1;
  const name = `${prefix}${numberOf(number)}-${ports.rng.uint32()}`;
  await putDocument(ports, name, report);
  for (const each of earlier) await ports.store.delete(each.name, callOptionsFor());
  if (number % reportsPerNote !== 0) return;
  await putListingStart(ports, { clusterId, directory: "losses" }, number);
}

/** Adds the first few losses that affect a backup to its problems. */
export function withLosses<T extends Pick<BackupSummary, "id" | "problems" | "isPartial">>(
  backup: T,
  report: LossReport,
): T {
  const { id, isPartial } = backup;
  const losses = report.backups
    .filter(({ firstId, lastId }) => (isPartial ? id === firstId : firstId <= id && id <= lastId))
    .slice(0, problemsMax)
    .map(({ problem }) => problem);
  return { ...backup, problems: [...new Set([...backup.problems, ...losses])] };
}

async function listReports(ports: ReadPorts, clusterId: Uuid): Promise<ListedObject[]> {
  const prefix = prefixOf(clusterId);
  const listAfter = async (after: string) => {
    const reports = [];
    for await (const object of listAll(ports.store, prefix, { after })) {
      if (/\/\d{12}-\d+$/.test(object.name)) reports.push(object);
    }
    return reports;
  };
  const start = await getListingStart(ports, { clusterId, directory: "losses" });
  const recent = start === 0 ? [] : await listAfter(prefix + numberOf(start));
  // The numbers begin again if the store has lost the newest report.
  return recent.length > 0 ? recent : listAfter("");
}

function numberOf(number: number): string {
  return String(number).padStart(12, "0");
}

function prefixOf(clusterId: Uuid): string {
  return `${clusterId}/losses/`;
}
