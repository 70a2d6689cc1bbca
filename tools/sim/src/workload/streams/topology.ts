import { json, string } from "@sordini/client";
import { type Stream, type Table, topology, tumbling } from "@sordini/streams";
import { type Plan, planOf } from "@sordini/streams/internal";
import {
  alarmBytesMax,
  appName,
  appTopics,
  futureMs,
  type Chain,
  type ChainedReading,
  type Reading,
  type Title,
  type Total,
  type Version,
  type Visit,
  visitSettings,
  windowSettings,
} from "../../checkers/streams/app.ts";

/**
 * Builds the app that `checkers/streams/model.ts` describes. Its results depend only on the order
 * of records within partitions. `wait` simulates a call to another service.
 */
export function planApp(wait: () => Promise<void>, version: Version | null): Plan {
  const jsonTopic = <T>(name: string) => ({ name, value: json<T>() });
  const app = topology(appName, ({ stream, table }) => {
    const source = stream(jsonTopic<Reading>(appTopics.readings), {
      time: ({ timeMs }) => timeMs,
    });
    const chained = source.process<Chain, ChainedReading>("chains", {
      onRecord(reading, context) {
        const previous = context.get() ?? null;
        context.set({ length: (previous?.length ?? 0) + 1, lastId: reading.id });
        context.emit({ ...reading, meter: context.key, previous });
        // The task must undo the two calls above.
        if (reading.failsIn === "process") throw new Error("The processor rejects the reading");
      },
    });
    // Without headers, the shorter alarm is so close to the limit that only the broker refuses it.
    chained
      .filter(({ failsIn }) => failsIn === "sink" || failsIn === "broker")
      .map(({ failsIn }, meter) =>
        "!".repeat(alarmBytesMax - (failsIn === "sink" ? 0 : 68 + meter.length)),
      )
      .to(appTopics.alarms);
    const readings = chained.mapAsync(
      async (reading) => {
        await wait();
        if (reading.failsIn === "mapAsync") throw new Error("The service rejects the reading");
        return reading;
      },
      { concurrency: 3 },
    );
    readings
      .window(tumbling(windowSettings), { late: jsonTopic<ChainedReading>(appTopics.late) })
      .count("counts")
      .closed()
      .map((count, _meter, { endMs }) => ({ endMs, count }))
      .to(jsonTopic<object>(appTopics.windows));
    const byAccount = readings.map(itemize).keyBy("accounts", ({ account }) => account);
    byAccount
      .aggregate<Total>(
        "totals",
        () => ({ count: 0, sum: 0 }),
        ({ count, sum }, reading) => ({ count: count + 1, sum: sum + amountOf(reading) }),
      )
      .changes()
      .to(jsonTopic<Total>(appTopics.totals));
    const visits = stream(jsonTopic<Visit>(appTopics.visits), {
      time: ({ timeMs }) => timeMs,
      validTime: (timeMs) => timeMs !== futureMs,
    });
    const byPage = addReports(
      visits,
      table(jsonTopic<Title>(appTopics.titles), {
        name: "titles",
        time: (title) => title?.timeMs ?? 0,
      }),
      stream(jsonTopic<Title>(appTopics.promotions), { time: ({ timeMs }) => timeMs }),
    );
    reportStaleRows(byPage, table(jsonTopic<number>(appTopics.revisions), { name: "revisions" }));
    if (version !== null) addOptionalStores(version, { source, byAccount, visits });
  });
  return planOf(app);
}

interface Branches {
  readonly source: Stream<string | null, Reading>;
  readonly byAccount: Stream<string, Reading>;
  readonly visits: Stream<string | null, Visit>;
}

/** Adds the stores that only some versions of the app have, so that deployments replay them. */
function addOptionalStores(version: Version, { source, byAccount, visits }: Branches): void {
  const addChains = (name: "tallies" | "bills", readings: Stream<string | null, Reading>) =>
    readings
      .filter(({ failsIn }) => failsIn === null)
      .aggregate<Chain>(
        name,
        () => ({ length: 0, lastId: -1 }),
        ({ length }, { id }) => ({ length: length + 1, lastId: id }),
      )
      .changes()
      .to({ name: appTopics[name], value: json<Chain>() });
  if (version.includes("tallies")) addChains("tallies", source);
  if (version.includes("bills")) addChains("bills", byAccount);
  const byPage = (name: string) => visits.keyBy(name, ({ page }) => page);
  const addWindows = (name: string, pages: Stream<string, Visit>, sink: string) =>
    pages
      .window(tumbling({ sizeMs: visitSettings.sizeMs, graceMs: visitSettings.graceMs }))
      .count(name)
      .closed()
      .map((count, _page, { endMs }) => `${count} views until ${endMs}`)
      .to({ name: sink, key: string, value: string });
  if (version.includes("recounts")) addWindows("recounts", byPage("recounted"), appTopics.recounts);
  const audited = byPage("audited");
  if (version.includes("audits")) addWindows("audits", audited, appTopics.audits);
  addWindows(version.includes("renamed") ? "renamed" : "original", audited, appTopics.renamed);
}

/** Returns a plan whose source partitions pause when they are this far ahead of the slowest one. */
export function withRecordsAheadMax(plan: Plan, recordsAheadMax: number): Plan {
  const subtopologies = plan.subtopologies.map((part) =>
    part.time === undefined ? part : { ...part, time: { ...part.time, recordsAheadMax } },
  );
  return { ...plan, subtopologies };
}

interface ItemizedReading extends ChainedReading {
  readonly items?: ReadonlyMap<Uint8Array, bigint>;
}

function itemize(reading: ChainedReading): ItemizedReading {
  if (!reading.isItemized) return reading;
  return { ...reading, items: new Map([[Uint8Array.of(255), BigInt(reading.amount)]]) };
}

/** Takes the amount from the items, so that the total is wrong if one of their types is lost. */
function amountOf({ items, amount }: ItemizedReading): number {
  if (items === undefined) return amount;
  const billed = [...items].filter(([code]) => code.includes(255));
  return Number(billed.reduce((sum, [, each]) => sum + each, 0n));
}

/**
 * Adds what `checkers/streams/visits.ts` describes: a window and a join after one repartition, and
 * timers after a second one. The closed windows and the results of the left join are emitted after
 * their own times, and go to operators that depend on order. Returns the visits by page.
 */
function addReports(
  visits: Stream<string | null, Visit>,
  titles: Table<string, Title>,
  promotions: Stream<string | null, Title>,
): Stream<string, Visit> {
  const { sizeMs, graceMs, withinMs, periodMs } = visitSettings;
  const reports = { name: appTopics.reports, key: string, value: string };
  const byPage = visits.keyBy("pages", ({ page }) => page);
  byPage
    .filter(({ isPurchase }) => isPurchase)
    .leftJoin(
      byPage.filter(({ isPurchase }) => !isPurchase),
      (purchase, other) => `purchase ${purchase.id} near ${other?.id ?? "none"}`,
      { name: "purchases", withinMs, graceMs },
    )
    .process<number, string>("sequence", {
      onRecord(report, context) {
        context.emit(context.timeMs < (context.get() ?? 0) ? `${report}, out of order` : report);
        context.set(context.timeMs);
      },
      // Only a processor that can have timers receives its records in time order.
      onTimer() {},
    })
    .to(reports);
  // The visits feed a table that they are joined with, whose other input must not make them late.
  const latest = promotions
    .map(({ text }) => text)
    .merge(byPage.map(({ page }) => page))
    .toTable("latest");
  const views = byPage
    .leftJoin(latest, (visit) => visit)
    .window(tumbling({ sizeMs, graceMs }))
    .count("views")
    .closed();
  views
    .map((count, _page, { endMs }) => `${count} views until ${endMs}`)
    .leftJoin(titles, (report, title) => (title === null ? report : `${report} of ${title.text}`), {
      version: "as-of",
    })
    .to(reports);
  // The table is built from closed windows, so the join orders its inputs.
  const edits = titles.changes().window(tumbling({ sizeMs, graceMs })).count("edits").closed();
  views
    .map((_count, _page, { endMs }) => `views until ${endMs}`)
    .leftJoin(edits.toTable("edited"), (report, count) => `${report} after ${count ?? 0} edits`)
    .to(reports);
  views
    .keyBy("sites", (_count, page) => page.charAt(0))
    .process<Record<string, number>, string>("periods", {
      onRecord(count, context) {
        const endMs = context.timeMs - (context.timeMs % periodMs) + periodMs;
        const sums = context.get() ?? {};
        context.set({ ...sums, [endMs]: (sums[endMs] ?? 0) + count });
        context.setTimer(endMs);
      },
      onTimer(context) {
        const { [context.timeMs]: sum, ...open } = context.get() ?? {};
        context.set(open);
        context.emit(`${sum} in the period until ${context.timeMs}`);
      },
    })
    .to(reports);
  return byPage;
}

/** Writes a report only if a join misses an update that was written before the visit (I135). */
function reportStaleRows(visits: Stream<string, Visit>, revisions: Table<string, number>): void {
  visits
    .leftJoin(revisions, ({ revision = 0 }, found) => ({ revision, found: found ?? 0 }))
    .filter(({ revision, found }) => found < revision)
    .map(({ revision, found }) => `revision ${found} instead of ${revision}`)
    .to({ name: appTopics.reports, key: string, value: string });
}
