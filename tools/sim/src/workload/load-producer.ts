import { type ErrorName, failure, isFailure, type Millis, type Timer } from "@sordini/base";
import type { PartitionFailure, ProduceSuccess } from "@sordini/broker";
import type { RecordName } from "../checkers/history.ts";
import type { Connection } from "../network/connection.ts";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import {
  callerNamed,
  type ClusterClient,
  type Location,
  type PartitionName,
} from "./cluster-client.ts";
import { batchOf, loadCodecs, wildBatch } from "./load-batches.ts";
import type { Recorder } from "./recorder.ts";
import { LoadLoop } from "./load-loop.ts";

export interface LoadProducerOptions {
  readonly client: ClusterClient;
  readonly recorder: Recorder;
  readonly partitions: () => readonly PartitionName[];
  readonly thinkMs: number;
  readonly recordsPerBatchMax: number;
}

/** What says for certain that nothing was appended (I23). */
const definiteErrors: ReadonlySet<ErrorName> = new Set<ErrorName>([
  "BROKER_NOT_AVAILABLE",
  "NOT_ENOUGH_REPLICAS",
  "FENCED_LEADER_EPOCH",
  "UNKNOWN_LEADER_EPOCH",
  "MESSAGE_TOO_LARGE",
  "INVALID_TIMESTAMP",
  "CORRUPT_MESSAGE",
  "THROTTLING_QUOTA_EXCEEDED",
]);

/** What is wrong with the records, and not with where they were sent. */
const recordErrors: ReadonlySet<ErrorName> = new Set(["MESSAGE_TOO_LARGE", "INVALID_TIMESTAMP"]);

/** When many a record is said to have happened. */
const longAgoMs = 1_000;
/** Batches under way to the same partition at a time. */
const inFlightMax = 3;
/** Of bursts with a batch among them that no broker may take. */
const wildProbability = 0.05;
/** Bursts at a time: one that gets no answer does not hold up the others. */
const burstsMax = 10;
/** How long a leader may wait before it answers. */
const waitMs = [500, 3_000];
/** How long a producer waits for an answer beyond that. */
const patienceMs = 500;

/**
 * Sends batches until it is stopped, without a producer id. Nothing is sent twice, so that whatever
 * is read twice is the cluster's doing.
 */
export class LoadProducer extends LoadLoop {
  readonly #options: LoadProducerOptions;
  #bursts = 0;

  constructor(options: LoadProducerOptions) {
    super();
    this.#options = options;
  }

  protected override async next(): Promise<void> {
    const { client, partitions, thinkMs } = this.#options;
    await client.process.sleep(client.chance.within(0, 2 * thinkMs));
    const known = partitions();
    const [first] = known;
    if (first === undefined || this.isStopped || this.#bursts === burstsMax) return;
    this.#bursts += 1;
    const burst = this.#burst(client.chance.isHit(0.5) ? first : client.chance.pick(known));
    void burst.then(() => (this.#bursts -= 1));
  }

  /** A few batches in a row to one partition over one connection, whatever becomes of the first. */
  async #burst(name: PartitionName): Promise<void> {
    const { client, recorder, recordsPerBatchMax } = this.#options;
    if (client.locate(name) === null) await client.learn(name.topic);
    const location = client.locate(name);
    if (location === null || this.isStopped) return;
    const producer = recorder.newProducer();
    const stream = new ProduceStream(client, location);
    const results = Array.from({ length: client.chance.between(1, inFlightMax) }, async () => {
      const count = client.chance.between(1, recordsPerBatchMax);
      const names = Array.from({ length: count }, () => recorder.sent(producer));
      recorder.pending += 1;
      const codec = client.chance.pick(loadCodecs);
      const startMs = client.chance.pick([longAgoMs, client.process.wallMs()]);
      const result = await stream.send(batchOf(names, { codec, startMs }));
      recorder.pending -= 1;
      return this.#record(result, { names, location });
    });
    if (client.chance.isHit(wildProbability)) results.push(this.#sendWild(stream));
    if ((await Promise.all(results)).includes(false)) client.forget(name.topic);
    stream.close();
  }

  /**
   * One among them that must not be taken: whatever its answer says, nobody may ever see any of it.
   */
  async #sendWild(stream: ProduceStream): Promise<boolean> {
    const { client, recorder } = this.#options;
    const producer = recorder.newProducer();
    const names = [recorder.sent(producer), recorder.sent(producer)];
    recorder.pending += 1;
    const isTimed = client.cluster.shape.timestampType === "CreateTime";
    const batch = wildBatch(names, client.chance, isTimed ? client.process.wallMs() : null);
    const result = await stream.send(batch);
    recorder.pending -= 1;
    if (!isFailure<ProduceSuccess>(result)) {
      const what = `a wild batch of ${names.join()} was taken at ${result.baseOffset}`;
      client.cluster.world.fail(new InvariantViolation("I24", what));
      return true;
    }
    for (const name of names) recorder.hasFailed(name, result.error, true);
    return true;
  }

  /** False: perhaps it was sent to the wrong place. */
  #record(
    result: ProduceResult,
    sent: { readonly names: readonly RecordName[]; readonly location: Location },
  ): boolean {
    const { recorder } = this.#options;
    const { topicId, partition } = sent.location;
    if (isFailure<ProduceSuccess>(result)) {
      const isDefinite = definiteErrors.has(result.error);
      for (const name of sent.names) recorder.hasFailed(name, result.error, isDefinite);
      return recordErrors.has(result.error);
    }
    const number = recorder.partition(topicId, partition);
    for (const [i, name] of sent.names.entries()) {
      recorder.isAcknowledged(name, number, result.baseOffset + i);
    }
    return true;
  }
}

type ProduceResult = ProduceSuccess | PartitionFailure;

/** Produce requests to one partition's leader, in order, as over one stream of the SDK. */
class ProduceStream {
  readonly #client: ClusterClient;
  readonly #location: Location;
  readonly #connection: Connection;
  readonly #waiting = new Set<(result: ProduceResult) => void>();
  readonly #timer: Timer;
  readonly #timeoutMs: Millis;

  constructor(client: ClusterClient, location: Location) {
    const { process, cluster } = client;
    this.#client = client;
    this.#location = location;
    this.#timeoutMs = client.chance.pick(waitMs);
    this.#connection = cluster.network.connect({
      from: process,
      to: location.leader,
      door: "broker",
      what: "produce",
      onBroken: (side, reason, wasOpen) => {
        if (side === "client")
          this.#fail(wasOpen ? "NETWORK_EXCEPTION" : "BROKER_NOT_AVAILABLE", reason);
      },
    });
    this.#timer = process.after(this.#timeoutMs + patienceMs, () =>
      this.#fail("REQUEST_TIMED_OUT", "no answer in time"),
    );
  }

  send(batches: Uint8Array): Promise<ProduceResult> {
    return new Promise((resolve) => {
      this.#waiting.add(resolve);
      this.#connection.deliver("server", () => this.#produce(batches, resolve));
    });
  }

  close(): void {
    this.#timer.cancel();
    this.#connection.close("client");
  }

  #produce(batches: Uint8Array, resolve: (result: ProduceResult) => void): void {
    const { topicId, partition, leader, leaderEpoch } = this.#location;
    const broker = this.#client.cluster.brokerAt(leader);
    const request = {
      caller: callerNamed(`load of ${leader}`),
      acks: -1,
      timeoutMs: this.#timeoutMs,
    };
    broker?.produce(
      { ...request, partitions: [{ topicId, partition, leaderEpoch, batches }] },
      (_, result) => {
        this.#connection.deliver("client", () => {
          if (this.#waiting.delete(resolve)) resolve(result);
        });
      },
    );
  }

  #fail(error: ErrorName, why: string): void {
    for (const resolve of this.#waiting) resolve(failure(error, why));
    this.#waiting.clear();
  }
}
