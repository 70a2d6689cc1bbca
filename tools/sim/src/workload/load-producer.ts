import { type ErrorName, failure, isFailure, type Millis, type Timer } from "@sordini/base";
import type { PartitionFailure, ProduceSuccess } from "@sordini/broker";
import type { RecordName } from "@sordini/toolkit/history";
import type { Connection } from "../network/connection.ts";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import {
  callerNamed,
  type ClusterClient,
  type Location,
  type PartitionName,
} from "./cluster-client.ts";
import { batchOf, loadCodecs, invalidBatch } from "./load-batches.ts";
import type { Recorder } from "./recorder.ts";
import { LoadLoop } from "./load-loop.ts";

export interface LoadProducerOptions {
  readonly client: ClusterClient;
  readonly recorder: Recorder;
  readonly partitions: () => readonly PartitionName[];
  readonly thinkMs: number;
  readonly recordsPerBatchMax: number;
}

/** The errors that guarantee that nothing was appended (I23). */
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

/** The errors that reject the records themselves, and do not indicate stale metadata. */
const recordErrors: ReadonlySet<ErrorName> = new Set(["MESSAGE_TOO_LARGE", "INVALID_TIMESTAMP"]);

/** The very old timestamp that half of the batches have. */
const longAgoMs = 1_000;
/** The maximum number of batches in one burst. */
const inFlightMax = 3;
/** The probability that a burst includes an invalid batch. */
const invalidProbability = 0.05;
/** The maximum number of concurrent bursts. A stalled burst does not block the others. */
const burstsMax = 10;
/** The possible timeouts of a Produce request. */
const waitMs = [500, 3_000];
/** How much longer than the request timeout the producer waits for a response. */
const graceMs = 500;

/**
 * Sends batches without a producer id until it is stopped. It never retries, so any duplicate is
 * the cluster's fault.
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

  /** Pipelines a few batches to one partition over one connection. */
  async #burst(name: PartitionName): Promise<void> {
    const { client, recorder, recordsPerBatchMax } = this.#options;
    if (client.locate(name) === null) await client.refreshMetadata(name.topic);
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
    if (client.chance.isHit(invalidProbability)) results.push(this.#sendInvalid(stream));
    if ((await Promise.all(results)).includes(false)) client.invalidateMetadata(name.topic);
    stream.close();
  }

  /** Sends an invalid batch, which must be rejected and must never be read. */
  async #sendInvalid(stream: ProduceStream): Promise<boolean> {
    const { client, recorder } = this.#options;
    const producer = recorder.newProducer();
    const names = [recorder.sent(producer), recorder.sent(producer)];
    recorder.pending += 1;
    const validatesTimestamps = client.cluster.shape.timestampType === "CreateTime";
    const batch = invalidBatch(
      names,
      client.chance,
      validatesTimestamps ? client.process.wallMs() : null,
    );
    const result = await stream.send(batch);
    recorder.pending -= 1;
    if (!isFailure<ProduceSuccess>(result)) {
      const what = `invalid records ${names.join()} were appended at ${result.baseOffset}`;
      client.cluster.world.fail(new InvariantViolation("I24", what));
      return true;
    }
    for (const name of names) recorder.recordFailed(name, result.error, true);
    return true;
  }

  /** Records the result. Returns false if the cached metadata may be stale. */
  #record(
    result: ProduceResult,
    sent: { readonly names: readonly RecordName[]; readonly location: Location },
  ): boolean {
    const { recorder } = this.#options;
    const { topicId, partition } = sent.location;
    if (isFailure<ProduceSuccess>(result)) {
      const isDefinite = definiteErrors.has(result.error);
      for (const name of sent.names) recorder.recordFailed(name, result.error, isDefinite);
      return recordErrors.has(result.error);
    }
    const number = recorder.partition(topicId, partition);
    for (const [i, name] of sent.names.entries()) {
      recorder.recordAcknowledged(name, number, result.baseOffset + i);
    }
    return true;
  }
}

type ProduceResult = ProduceSuccess | PartitionFailure;

/** Sends ordered Produce requests to a partition's leader, as one stream of the SDK does. */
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
      listenerRole: "broker",
      what: "produce",
      onBroken: (side, reason, wasOpen) => {
        if (side === "client")
          this.#fail(wasOpen ? "NETWORK_EXCEPTION" : "BROKER_NOT_AVAILABLE", reason);
      },
    });
    this.#timer = process.after(this.#timeoutMs + graceMs, () =>
      this.#fail("REQUEST_TIMED_OUT", "the request timed out"),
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
    void broker?.api.produce(
      {
        acks: request.acks,
        partitions: [{ topicId, partition, leaderEpoch, batches }],
        onResult: (_, result) => {
          this.#connection.deliver("client", () => {
            if (this.#waiting.delete(resolve)) resolve(result);
          });
        },
      },
      request,
    );
  }

  #fail(error: ErrorName, message: string): void {
    for (const resolve of this.#waiting) resolve(failure(error, message));
    this.#waiting.clear();
  }
}
