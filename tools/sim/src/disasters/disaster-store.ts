import { isFailure, type Offset } from "@sordini/base";
import type { Broker } from "@sordini/broker";
import { remotePointerOf } from "@sordini/metadata";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { Bucket, copiesOf } from "../checkers/remote/bucket.ts";
import { Reachability } from "../checkers/remote/reachability.ts";
import { findDifference, type PlainRecord, type RecordRange } from "../checkers/remote/records.ts";
import type { SimObjectStore } from "../cluster/sim-object-store.ts";
import { tieredConfigs } from "../cluster/store-shape.ts";
import { callerNamed } from "../workload/cluster-client.ts";
import { alterTopic } from "../workload/remote/store-admin.ts";
import { permanentTopic } from "../workload/topics.ts";
import type { DisasterRun } from "./disaster-run.ts";

/** The object store of a run with disasters. The partition is tiered, or only backed up. */
export class DisasterStore {
  readonly #run: DisasterRun;
  readonly #store: SimObjectStore;
  readonly #bucket: Bucket;

  constructor(run: DisasterRun, store: SimObjectStore) {
    const bucket = new Bucket(store.objects, run.cluster.clusterId);
    this.#run = run;
    this.#store = store;
    this.#bucket = bucket;
    store.listener = new Reachability({
      bucket,
      image: () => run.cluster.image,
      mayHaveExpired: (createdAtMs) =>
        run.client.process.wallMs() >= createdAtMs + run.cluster.shape.backupRetentionMs,
      onBackup: (backup) => copiesOf(backup).forEach((copy) => bucket.recordsOf(copy)),
    });
  }

  async prepare(): Promise<void> {
    const run = this.#run;
    if (!run.cluster.shape.tiersOtherTopics) return;
    await run.complete("tiering", alterTopic(run.client, permanentTopic, tieredConfigs));
  }

  startFaults(): void {
    this.#store.faultFraction = this.#run.cluster.shape.storeFaultFraction;
  }

  /** Runs `sordini object-store adopt` until the store accepts the recovered cluster. */
  async adopt(): Promise<void> {
    const { cluster, client } = this.#run;
    const context = { caller: callerNamed("operator"), timeoutMs: 5_000 };
    let isAdopted = false;
    const adoptAt = async ({ api }: Broker): Promise<void> => {
      if (!isFailure(await api.adoptObjectStore({}, context))) isAdopted = true;
    };
    for (;;) {
      await client.process.sleep(200);
      await client.request(client.chance.pick(cluster.brokerIds), "adopt", adoptAt);
      if (isAdopted) return;
    }
  }

  /** Ends the faults, and waits for an upload of the current leader (L19). */
  async awaitUpload(): Promise<void> {
    const run = this.#run;
    this.#store.faultFraction = 0;
    const { leaderEpoch } = run.state;
    await run.until("an upload", () => (this.#copy?.lastEpoch ?? -1) >= leaderEpoch);
  }

  /** Checks that the copy and the leader's log agree where they overlap (I95). */
  checkContinues(local: RecordRange): void {
    const copy = this.#copy;
    if (copy === undefined) return;
    const [from, to] = [Math.max(local.from, copy.logStart), Math.min(local.to, copy.end)];
    const records = this.#bucket.recordsOf({ ...copy, logStart: from, end: to });
    const difference = findDifference({ from, to, records }, local.records, "all");
    if (difference !== null) throw new InvariantViolation("I95", `the copy ${difference}`);
  }

  /** Returns the records below this offset that the leader serves from the store. */
  tieredBelow(end: Offset): PlainRecord[] {
    const copy = this.#copy;
    return copy?.isTiered === true ? this.#bucket.recordsOf({ ...copy, end }) : [];
  }

  get #copy() {
    const { cluster, state } = this.#run;
    const pointer = remotePointerOf(cluster.image, state);
    return pointer && { ...pointer, topicId: state.topicId, partition: state.partition };
  }
}
