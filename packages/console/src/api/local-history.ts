import { runToCompletion } from "@sordini/base";
import type { Admin, ClusterHistory, HistoryQuery } from "@sordini/client";
import { History, historyAgesMs, historyIntervalMs } from "@sordini/model/history";
import { isInternalTopic } from "@sordini/model/internal-topics";
import type { RemoteCluster } from "../protocol.ts";

type Kind = HistoryQuery["of"];

/** The pause is this many times as long as the sample took, which spares a large cluster. */
const pauseFactor = 10;
const pauseMsMax = 120_000;

/**
 * The history of `sordini console`. Unless the brokers keep one, it samples the groups' lag and the
 * growth of the end offsets, as the user who started it.
 */
export class LocalHistory {
  readonly #admin: Admin;
  readonly #history = new History();
  readonly #timers = new Map<Kind, NodeJS.Timeout>();
  /** Why the latest sample failed. The page shows it. */
  readonly #errors = new Map<Kind, Error>();
  #usesBrokers: boolean | undefined;
  #ends: { readonly timeMs: number; readonly offsets: ReadonlyMap<string, number> } | null = null;
  #isClosed = false;

  constructor(admin: Admin, { isSordini }: Pick<RemoteCluster, "isSordini">) {
    this.#admin = admin;
    if (!isSordini) this.#usesBrokers = false;
  }

  /** Takes samples until `close`. */
  start(): void {
    void this.#sample("traffic");
    void this.#sample("lag");
  }

  close(): void {
    this.#isClosed = true;
    for (const timer of this.#timers.values()) clearTimeout(timer);
  }

  /** Works like `Admin.describeHistory`. Rejects if the latest sample has failed. */
  async describeHistory(query: HistoryQuery): Promise<ClusterHistory> {
    if (await this.#isKeptByBrokers()) return this.#admin.describeHistory(query);
    const error = this.#errors.get(query.of);
    if (error !== undefined) throw error;
    const series = runToCompletion(this.#history.read(query, performance.now()));
    return { agesMs: historyAgesMs(query), series, missing: [] };
  }

  async #isKeptByBrokers(): Promise<boolean> {
    if (this.#usesBrokers !== undefined) return this.#usesBrokers;
    const { missing } = await this.#admin.describeHistory({ of: "lag", group: "" });
    this.#usesBrokers ??= missing.every(({ error }) => error !== null);
    return this.#usesBrokers;
  }

  async #sample(kind: Kind): Promise<void> {
    const startMs = performance.now();
    try {
      if (await this.#isKeptByBrokers()) return;
      await (kind === "lag" ? this.#sampleLag() : this.#sampleTraffic());
      this.#errors.delete(kind);
    } catch (error) {
      this.#errors.set(kind, error as Error);
    }
    if (this.#isClosed) return;
    // The first sample also opens connections, so its duration says little about the cluster.
    const durationMs = this.#timers.has(kind) ? performance.now() - startMs : 0;
    const pauseMs = Math.max(historyIntervalMs, pauseFactor * durationMs);
    const timer = setTimeout(() => void this.#sample(kind), Math.min(pauseMs, pauseMsMax));
    this.#timers.set(kind, timer);
  }

  async #sampleLag(): Promise<void> {
    const { groups } = await this.#admin.summarizeGroups();
    const lags = groups.map(({ group, lag }) => ({ group, value: lag ?? Number.NaN }));
    runToCompletion(this.#history.record("lag", lags, performance.now()));
  }

  async #sampleTraffic(): Promise<void> {
    const ends = await this.#readEndOffsets();
    const before = this.#ends;
    const timeMs = performance.now();
    const offsets = new Map<string, number>();
    const rates = new Map<string | undefined, number>([[undefined, 0]]);
    for (const { topic, partition, offset } of ends) {
      if (offset === null) continue;
      const key = `${topic}-${partition}`;
      offsets.set(key, offset);
      if (before === null) continue;
      const added = Math.max(0, offset - (before.offsets.get(key) ?? offset));
      const rate = (1000 * added) / (timeMs - before.timeMs);
      for (const each of [undefined, topic]) rates.set(each, (rates.get(each) ?? 0) + rate);
    }
    this.#ends = { timeMs, offsets };
    if (before === null) return;
    const measurements = Array.from(rates, ([topic, value]) => ({ topic, value }));
    runToCompletion(this.#history.record("recordsIn", measurements, timeMs));
  }

  /** Leaves out the partitions without a leader, whose lookup would wait for an election. */
  async #readEndOffsets() {
    const names = (await this.#admin.listTopics())
      .map(({ name }) => name)
      .filter((name) => !isInternalTopic(name));
    if (names.length === 0) return [];
    const online = (await this.#admin.describeTopics(names)).flatMap(
      ({ name: topic, partitions }) =>
        partitions.flatMap(({ partition, leader }) =>
          leader === null ? [] : { topic, partition },
        ),
    );
    return this.#admin.listOffsets(online, "latest");
  }
}
