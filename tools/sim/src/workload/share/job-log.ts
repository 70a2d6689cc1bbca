import { type Offset, utf8Decode } from "@sordini/base";
import { followBatches, type LogSources, TransactionalLog } from "../../checkers/committed-log.ts";
import { jobsTopic, type LoggedJob } from "../../checkers/share/history.ts";
import type { SimCluster } from "../../cluster/sim-cluster.ts";
import { stateOf } from "../transactions/transaction-topics.ts";

/** Everything that was ever replicated in one partition of the jobs topic. */
export class JobLog {
  readonly committed: TransactionalLog<{ readonly offset: Offset; readonly key: string }>;
  readonly logStart: () => Offset;
  readonly #nextBatches: ReturnType<typeof followBatches>;
  readonly #isCompacted: boolean;
  readonly #jobs = new Map<Offset, LoggedJob>();

  constructor(cluster: SimCluster, partition: number, sources: LogSources) {
    const find = () => stateOf(cluster, { topic: jobsTopic, partition });
    this.#isCompacted = cluster.shape.cleanerBackoffMs > 0;
    this.#nextBatches = followBatches(find, sources);
    this.committed = new TransactionalLog(find, sources, ({ offset, key }) => ({
      offset,
      key: textOf(key),
    }));
    this.logStart = () => {
      const state = find();
      return state === undefined ? 0 : sources.replication.logStartOf(state);
    };
  }

  get jobs(): ReadonlyMap<Offset, LoggedJob> {
    const batches = this.#nextBatches();
    if (batches.length === 0) return this.#jobs;
    for (const { offset, value } of batches.flatMap(({ records }) => records)) {
      this.#jobs.set(offset, { value: textOf(value), isCommitted: false, isSuperseded: false });
    }
    const { records } = this.committed;
    const lastOffsets = new Map(records.map(({ key, offset }) => [key, offset]));
    for (const { key, offset } of records) {
      const { value } = this.#jobs.get(offset) as LoggedJob;
      const isSuperseded = this.#isCompacted && lastOffsets.get(key) !== offset;
      this.#jobs.set(offset, { value, isCommitted: true, isSuperseded });
    }
    return this.#jobs;
  }
}

/** Decodes a key, value or header. A missing one is empty. */
export function textOf(bytes: Uint8Array | null | undefined): string {
  return bytes ? utf8Decode(bytes) : "";
}
