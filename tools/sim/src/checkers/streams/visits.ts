// The part of the simulated app whose results depend on watermarks. Its input is ordered within the
// grace period, so its results must equal a batch computation over the committed input (I82).

import { InvariantViolation } from "../cluster-view.ts";
import {
  appPartitions,
  appTopics,
  futureMs,
  type Title,
  type Visit,
  visitSettings,
} from "./app.ts";
import type { ReadCommitted } from "./results.ts";

interface Report {
  readonly key: string;
  readonly value: string;
  /** The report must appear once the input has reached this event time. */
  readonly dueMs: number;
}

const { sizeMs, graceMs, withinMs, periodMs } = visitSettings;

/**
 * Throws InvariantViolation (I82) if the app has written a report that the batch computation does
 * not have, or has written one twice. Returns a description of a report that is due but missing, if
 * there is one, so that the caller can wait for it (L15).
 */
export function checkReports(read: ReadCommitted): string | undefined {
  const readAll = (topic: string) => appPartitions.flatMap((partition) => read(topic, partition));
  // A visit whose time is refused must be in no report (I136).
  const visits = readAll(appTopics.visits)
    .map(({ value }) => JSON.parse(value ?? "") as Visit)
    .filter(({ timeMs }) => timeMs < futureMs);
  const titles = readAll(appTopics.titles).map(({ key, value }) => ({
    page: key,
    ...(JSON.parse(value ?? "") as Title),
  }));
  const missing = [
    ...viewsOf(visits, titles),
    ...editsOf(visits, titles),
    ...purchasesOf(visits),
    ...periodsOf(visits),
  ];
  for (const { key, value } of readAll(appTopics.reports)) {
    if (value?.startsWith("revision")) {
      throw new InvariantViolation("I135", `a join with the latest row of ${key} found ${value}`);
    }
    const index = missing.findIndex((report) => report.key === key && report.value === value);
    if (index < 0) {
      const what = `the report "${value}" for ${key}`;
      throw new InvariantViolation("I82", `${what} is repeated, or not in the batch computation`);
    }
    missing.splice(index, 1);
  }
  const reachedMs = Math.max(...visits.map(({ timeMs }) => timeMs));
  const due = missing.find(({ dueMs }) => dueMs <= reachedMs);
  return due && `the report "${due.value}" for ${due.key} is missing at event time ${reachedMs}`;
}

/** Counts the visits of each page in each window, and adds its title as of the last of them. */
function viewsOf(
  visits: readonly Visit[],
  titles: readonly (Title & { page: string })[],
): Report[] {
  return countBy(visits, ({ page }) => page, sizeMs).map(({ key, endMs, count, lastMs }) => {
    const title = titles.findLast(({ page, timeMs }) => page === key && timeMs <= lastMs);
    const value = `${count} views until ${endMs}${title === undefined ? "" : ` of ${title.text}`}`;
    return { key, value, dueMs: endMs + graceMs };
  });
}

/** Joins each window of visits with the latest window of title updates as of its last visit. */
function editsOf(
  visits: readonly Visit[],
  titles: readonly (Title & { page: string })[],
): Report[] {
  const edits = countBy(titles, ({ page }) => page, sizeMs).toSorted((a, b) => a.endMs - b.endMs);
  return countBy(visits, ({ page }) => page, sizeMs).map(({ key, endMs, lastMs }) => {
    const latest = edits.findLast((each) => each.key === key && each.lastMs <= lastMs);
    const value = `views until ${endMs} after ${latest?.count ?? 0} edits`;
    // The table's watermark is behind its input by the size and the grace period of its windows.
    return { key, value, dueMs: endMs + sizeMs + graceMs };
  });
}

/** Pairs each purchase with the other visits of its page at about the same time. */
function purchasesOf(visits: readonly Visit[]): Report[] {
  const others = visits.filter(({ isPurchase }) => !isPurchase);
  const purchases = visits.filter(({ isPurchase }) => isPurchase);
  return purchases.flatMap(({ id, page, timeMs }) => {
    const partners = others.filter(
      (other) => other.page === page && Math.abs(other.timeMs - timeMs) <= withinMs,
    );
    return (partners.length > 0 ? partners : [{ id: "none", timeMs }]).map((partner) => ({
      key: page,
      value: `purchase ${id} near ${partner.id}`,
      // A pair waits until no purchase without a partner can precede it.
      dueMs: Math.max(timeMs, partner.timeMs) + withinMs + graceMs + 1,
    }));
  });
}

/** Counts the visits of each site in each period. The app adds up closed windows instead. */
function periodsOf(visits: readonly Visit[]): Report[] {
  return countBy(visits, ({ page }) => page.charAt(0), periodMs).map(({ key, endMs, count }) => ({
    key,
    value: `${count} in the period until ${endMs}`,
    dueMs: endMs + graceMs,
  }));
}

function countBy<T extends { readonly timeMs: number }>(
  records: readonly T[],
  keyOf: (record: T) => string,
  lengthMs: number,
) {
  return [...Map.groupBy(records, keyOf)].flatMap(([key, own]) => {
    const byEnd = Map.groupBy(own, ({ timeMs }) => (Math.floor(timeMs / lengthMs) + 1) * lengthMs);
    return Array.from(byEnd, ([endMs, members]) => ({
      key,
      endMs,
      count: members.length,
      lastMs: Math.max(...members.map(({ timeMs }) => timeMs)),
    }));
  });
}
