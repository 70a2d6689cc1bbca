import { randomBytes } from "node:crypto";
import type { Credentials } from "../cluster/credentials.ts";
import type { RunClock } from "../support/run-clock.ts";
import type { Generator, OpenGenerator } from "./generators/generator.ts";
import type { HistoryFile } from "./history-file.ts";
import { type Delivery, Recovery } from "./recovery.ts";

export interface LoadOptions {
  /** Creates a producer of the client library under test. */
  readonly openGenerator: OpenGenerator;
  /** One producer is created for each bootstrap string, with its own connections. */
  readonly bootstraps: readonly string[];
  readonly credentials?: Credentials | undefined;
  readonly topic: string;
  readonly partitions: number;
  readonly recordsPerSecond: number;
  /** With 1, a retry may store a record twice. Default: "all". */
  readonly acks?: "all" | 1 | undefined;
  readonly history: HistoryFile;
  readonly clock: RunClock;
  /** Called for every acknowledged record. */
  readonly onDelivery?: (delivery: Delivery) => void;
}

const tickMs = 5;
const firstRecordMsMax = 30_000;

/**
 * Produces uniquely numbered records, round-robin over all partitions. The rate is fixed and does
 * not depend on acknowledgements. The history gets every send, acknowledgement and failure.
 */
export class ClusterLoad implements AsyncDisposable {
  readonly #options: LoadOptions;
  readonly #generators: readonly Generator[];
  readonly #recoveries = new Set<Recovery>();
  #timer: NodeJS.Timeout | undefined;
  #lastTickMs = 0;
  #credit = 0;
  #isBlocked = false;
  #sent = 0;
  #acknowledged = 0;
  #acknowledgedLarge = 0;
  #paddingBytes = 0;
  #failed = 0;
  #lastFailure = "";

  constructor(options: LoadOptions) {
    this.#options = options;
    const { bootstraps, credentials, openGenerator, topic, partitions, acks } = options;
    this.#generators = bootstraps.map((bootstrap, index) => {
      const clientId = `chaos-producer-${index}`;
      return openGenerator({ bootstrap, credentials, clientId, topic, partitions, acks });
    });
  }

  get partitionNumbers(): readonly number[] {
    return Array.from({ length: this.#options.partitions }, (_, partition) => partition);
  }

  get sent(): number {
    return this.#sent;
  }

  get acknowledged(): number {
    return this.#acknowledged;
  }

  /** The number of acknowledged records that `padNext` made large. */
  get acknowledgedLarge(): number {
    return this.#acknowledgedLarge;
  }

  /** The number of records that the producers failed to deliver. */
  get failed(): number {
    return this.#failed;
  }

  /** The message of the last failure, or an empty string if there was none. */
  get lastFailure(): string {
    return this.#lastFailure;
  }

  /** Starts producing, and returns the time of the first acknowledgement. Rejects on a timeout. */
  async start(): Promise<number> {
    const { clock } = this.#options;
    const first = this.recoveryOf([0]);
    await Promise.all(this.#generators.map((generator) => generator.ready()));
    this.#lastTickMs = clock.now();
    this.#timer = setInterval(() => this.#tick(), tickMs);
    const waitedMs = await first.within(firstRecordMsMax);
    this.stopTracking(first);
    if (waitedMs !== null) return first.sinceMs + waitedMs;
    const reason = this.#lastFailure === "" ? "" : `: ${this.#lastFailure}`;
    throw new Error(`No record was acknowledged within ${firstRecordMsMax} ms${reason}`);
  }

  /** Stops producing, and waits until every record has been acknowledged or has failed. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#generators.map((generator) => generator.flush()));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#generators.map((generator) => generator.close()));
  }

  /** Gives the next record a header of at least this size, even after compression. */
  padNext(sizeBytes: number): void {
    this.#paddingBytes = sizeBytes;
  }

  /** Starts measuring how long `partitions` take to accept writes. Call it when a fault begins. */
  recoveryOf(partitions: Iterable<number>): Recovery {
    const recovery = new Recovery(partitions, this.#options.clock.now());
    this.#recoveries.add(recovery);
    return recovery;
  }

  /** Stops reporting deliveries to `recovery`. */
  stopTracking(recovery: Recovery): void {
    this.#recoveries.delete(recovery);
  }

  #tick(): void {
    const { clock, recordsPerSecond } = this.#options;
    const nowMs = clock.now();
    const earned = ((nowMs - this.#lastTickMs) / 1000) * recordsPerSecond;
    this.#lastTickMs = nowMs;
    // The credit is capped at one second of records, so that a long stall does not end in a burst.
    this.#credit = Math.min(this.#credit + earned, Math.max(1, recordsPerSecond));
    while (this.#credit >= 1 && !this.#isBlocked) {
      this.#credit--;
      this.#sendOne(nowMs);
    }
  }

  #sendOne(sentAtMs: number): void {
    const { partitions, history, acks } = this.#options;
    const name = this.#sent;
    const index = name % this.#generators.length;
    const generator = this.#generators[index] as Generator;
    const partition = Math.floor(name / this.#generators.length) % partitions;
    const isLarge = this.#paddingBytes > 0;
    const padding = isLarge ? { headers: { pad: randomBytes(this.#paddingBytes).toBase64() } } : {};
    const record = { key: String(index), value: String(name), partition, ...padding };
    const isAccepted = generator.enqueue(record, (error, { offset }) => {
      if (error !== null) return this.#onFailed(name, error.message);
      if (isLarge) this.#acknowledgedLarge++;
      this.#onAcknowledged({ name, partition, offset, sentAtMs });
    });
    if (!isAccepted) return this.#block(generator);
    this.#paddingBytes = 0;
    this.#sent++;
    history.write({ kind: "sent", atMs: sentAtMs, name, producer: index, once: acks !== 1 });
  }

  #block(generator: Generator): void {
    this.#isBlocked = true;
    const resume = (): void => {
      this.#isBlocked = false;
    };
    generator.ready().then(resume, (error: Error) => {
      // The next tick retries the record. The caller decides how long an outage may last.
      this.#lastFailure = error.message;
      resume();
    });
  }

  #onAcknowledged(record: NamedDelivery): void {
    const { name, partition, offset, sentAtMs } = record;
    const atMs = this.#options.clock.now();
    this.#acknowledged++;
    this.#options.history.write({ kind: "acknowledged", atMs, name, partition, offset });
    const delivery = { partition, sentAtMs, acknowledgedAtMs: atMs };
    for (const recovery of this.#recoveries) recovery.observe(delivery);
    this.#options.onDelivery?.(delivery);
  }

  #onFailed(name: number, error: string): void {
    this.#failed++;
    this.#lastFailure = error;
    this.#options.history.write({ kind: "failed", atMs: this.#options.clock.now(), name, error });
  }
}

interface NamedDelivery {
  readonly name: number;
  readonly partition: number;
  readonly offset: number;
  readonly sentAtMs: number;
}
