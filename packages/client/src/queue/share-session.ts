import type { Millis } from "@sordini/base";
import { apis } from "@sordini/wire";
import { throwIfError } from "../cluster/coordinators.ts";
import type { Leader } from "../cluster/metadata.ts";
import type { BrokerConnection } from "../connection/broker-connection.ts";
import type { Response } from "../connection/request.ts";
import { errorOf, type SordiniError } from "../errors.ts";
import { isFatal } from "../retries/fatal-errors.ts";
import {
  leaveWaitMs,
  fetchResponseBytesMax,
  fetchWaitMsDefault,
  shortFetchWaitMs,
  silentBrokerMs,
} from "../limits.ts";
import type { QueueContext } from "./context.ts";
import {
  type Acknowledgements,
  type Lock,
  outcomes,
  type PartitionLocks,
  toWireBatch,
} from "./locks.ts";
import { checkConfigsAt } from "./setup.ts";

/** What a worker's sessions share. */
export interface SessionHost {
  readonly context: QueueContext;
  readonly memberId: string;
  readonly isSordini: boolean;
  /** Numbers the sessions that the worker opens, so that a broker can tell which is newer. */
  readonly nextSessionNumber: () => number;
  /** Receives the new locks of one partition in offset order, and the batches of their records. */
  readonly onAcquired: (locks: readonly Lock[], bytes: Uint8Array) => void;
  readonly onLost: (locks: readonly Lock[], reason: string) => void;
  /** Called when the session may be able to send another request. */
  readonly onChange: () => void;
  readonly onFailed: (error: unknown) => void;
}

/** The records that a request should acquire. Due acknowledgements are sent in any case. */
export interface Demand {
  readonly records: number;
  /** Whether the fetch waits at the broker until there is a record. */
  readonly waits: boolean;
  /** Whether the worker reserves a slot for each requested record until the response arrives. */
  readonly reserves: boolean;
}

interface InFlightRequest extends Demand {
  readonly sentMs: Millis;
  /** The `generation` of each partition when the request was sent. */
  readonly partitions: ReadonlyMap<PartitionLocks, number>;
  readonly acknowledged: ReadonlyMap<PartitionLocks, Acknowledgements>;
}

type Fetched = Response<typeof apis.shareFetch>["responses"][number]["partitions"][number];
type AcknowledgeResult = Pick<
  Fetched,
  "partitionIndex" | "errorCode" | "errorMessage" | "staleRecords"
>;

export const noDemand: Demand = { records: 0, waits: false, reserves: false };
/** The wait before reconnecting, so that Kafka first releases the old session's locks. */
const releaseDelayMs = 250;
const exactAcquireMode = 1;
/** Kafka reads `maxBytes` however few records it acquires. */
const kafkaBytes = { base: 64 << 10, perRecord: 1 << 10 };

/** A worker's share session with one leader, on a connection of its own (KIP-932). */
export class ShareSession {
  readonly partitions = new Map<number, PartitionLocks>();
  /** Whether the last fetch has acquired a record. */
  isBusy = true;
  fetchedMs = -Infinity;
  readonly #host: SessionHost;
  readonly #topicId: string;
  readonly #leader: Leader;
  /** The requests that await their responses, in order. */
  #inFlight: InFlightRequest[] = [];
  /** The partitions that the broker has in the session. */
  #added = new Set<number>();
  #connection: BrokerConnection | null = null;
  #state: "none" | "opening" | "open" | "closed" = "none";
  /** When the session lost its connection. Null while the broker has no reason to end it. */
  #disconnectedMs: Millis | null = -Infinity;
  #epoch = 0;
  #keptAliveMs = -Infinity;

  constructor(host: SessionHost, topicId: string, leader: Leader) {
    this.#host = host;
    this.#topicId = topicId;
    this.#leader = leader;
  }

  get hasLocks(): boolean {
    return [...this.partitions.values()].some(({ isEmpty }) => !isEmpty);
  }

  get hasDue(): boolean {
    return this.#readyPartitions().some(({ hasDue }) => hasDue);
  }

  get isWaiting(): boolean {
    return this.#inFlight.length > 0;
  }

  /** Whether a request may be sent now. On Sordini, it may interrupt a fetch that is waiting. */
  get canSend(): boolean {
    if (this.#state !== "open") return false;
    const [first, second] = this.#inFlight;
    if (first === undefined) return this.#readyPartitions().length > 0;
    return this.#host.isSordini && first.waits && second === undefined;
  }

  /** Counts the slots reserved for in-flight fetches, except those whose response is overdue. */
  reserved(nowMs: Millis): number {
    let slots = 0;
    for (const { reserves, records, sentMs } of this.#inFlight) {
      if (reserves && nowMs - sentMs < silentBrokerMs) slots += records;
    }
    return slots;
  }

  /** Sets the partitions that this broker leads. */
  assign(led: ReadonlySet<PartitionLocks>): void {
    for (const [partition, locks] of this.partitions) {
      if (led.has(locks)) continue;
      this.partitions.delete(partition);
      if (!this.#host.isSordini) locks.loseAll("the partition's leader has changed");
      locks.resendAll();
      locks.retryAtMs = -Infinity;
    }
    for (const locks of led) this.partitions.set(locks.topicPartition.partition, locks);
  }

  /** Renews each lock after a third of its duration, and connects if necessary. */
  maintain(nowMs: Millis): void {
    const { isSordini } = this.#host;
    const outageMs = nowMs - (this.#disconnectedMs ?? nowMs);
    for (const locks of this.partitions.values()) {
      if (!isSordini && outageMs > silentBrokerMs)
        locks.loseAll("the connection to the leader was lost");
      locks.renew(nowMs - locks.durationMs / 3);
    }
    if (this.#state !== "none" || this.#readyPartitions().length === 0) return;
    // On Kafka, a new session keeps all locks, including those of a response that never arrived.
    const isConnected = this.#connection !== null;
    if (isSordini || isConnected || this.hasLocks || outageMs >= releaseDelayMs) void this.#open();
  }

  /** Sends one request. Requires `canSend`. */
  send(demand: Demand): void {
    const ready = this.#readyPartitions();
    // A list of all locks would miss those of the waiting fetch, so this request only ends it.
    if (this.isWaiting && ready.some(({ mustList }) => mustList)) {
      return this.#request(this.#begin(noDemand, new Map()));
    }
    // With slow responses, locks that are renewed at different times would leave no time to fetch.
    if (ready.some(({ hasRenewalDue }) => hasRenewalDue)) for (const each of ready) each.renew();
    const acknowledged = takeDue(ready);
    // On Kafka, a request that renews a lock cannot acquire records (KIP-1222).
    const isRenewAck =
      !this.#host.isSordini &&
      [...acknowledged.values()].some(({ batches }) =>
        batches.some(({ outcome }) => outcome === outcomes.renew),
      );
    this.#request(this.#begin(isRenewAck ? noDemand : demand, acknowledged), isRenewAck);
  }

  /**
   * Renews the locks while the event loop is blocked. For example, 50 handlers resume in one tick
   * and each computes for a second. Between them the worker can write a request, but not read.
   * Node's TLS sockets send only one write in each tick, so the renewal also asks for the time that
   * the loop may stay blocked.
   */
  keepAlive(nowMs: Millis, remainingMs: Millis): void {
    if (!this.#host.isSordini || this.#state !== "open") return;
    const holding = [...this.partitions.values()].filter(({ isEmpty }) => !isEmpty);
    const silenceMs = nowMs - this.#keptAliveMs;
    if (holding.every(({ durationMs }) => silenceMs < durationMs / 6)) return;
    this.#keptAliveMs = nowMs;
    const acknowledged = new Map(holding.map((each) => [each, each.snapshot(remainingMs)]));
    this.#request(this.#begin(noDemand, acknowledged));
  }

  /** Ends the reports of past failures, for a connected worker that has nothing to request. */
  forgetFailures(): void {
    for (const each of this.#readyPartitions()) each.wait = null;
  }

  /** Closes the session. Never rejects. */
  async close(): Promise<void> {
    const connection = this.#connection;
    const isIdle = this.#state === "open" && !this.isWaiting;
    this.#state = "closed";
    this.#inFlight = [];
    this.#connection = null;
    if (isIdle) {
      const { context, memberId } = this.#host;
      const body = { groupId: context.group, memberId, shareSessionEpoch: -1, topics: [] };
      const request = { api: apis.shareAcknowledge, body, timeoutMs: leaveWaitMs };
      // If this fails, the end of the connection closes the session.
      await connection?.request(request).catch(() => {});
    }
    connection?.close();
  }

  async #open(): Promise<void> {
    const { brokers, metadata } = this.#host.context;
    const address = metadata.addressOf(this.#leader.nodeId) ?? this.#leader.address;
    let connection = this.#connection;
    this.#state = "opening";
    this.#epoch = 0;
    this.#added.clear();
    try {
      const onClosed = (error: unknown): void => this.#onError(connection, error);
      if (connection === null) {
        this.#connection = connection = brokers.connections.open(address, { onClosed });
        await checkConfigsAt(connection, this.#host.context);
        if (connection !== this.#connection) return;
      }
      const acknowledged = takeDue(this.#host.isSordini ? this.#readyPartitions() : []);
      await this.#fetch(connection, this.#begin(noDemand, acknowledged));
      if (connection !== this.#connection) return;
      this.#state = "open";
      this.#disconnectedMs = null;
      this.#host.onChange();
    } catch (error) {
      this.#onError(connection, error);
    }
  }

  #request(pending: InFlightRequest, isRenewAck = false): void {
    const connection = this.#connection as BrokerConnection;
    const sent =
      pending.records > 0
        ? this.#fetch(connection, pending)
        : this.#acknowledge(connection, pending, isRenewAck);
    sent.then(this.#host.onChange, (error: unknown) => this.#onError(connection, error));
  }

  get #timeoutMs(): number {
    return fetchWaitMsDefault + this.#host.context.brokers.requestTimeoutMs;
  }

  /** Returns the partitions that are not backing off after an error. */
  #readyPartitions(): PartitionLocks[] {
    const nowMs = this.#host.context.runtime.clock.monotonicMs();
    return [...this.partitions.values()].filter(({ retryAtMs }) => retryAtMs <= nowMs);
  }

  #begin(
    { records, waits, reserves }: Demand,
    acknowledged: InFlightRequest["acknowledged"],
  ): InFlightRequest {
    const sentMs = this.#host.context.runtime.clock.monotonicMs();
    const partitions = new Map<PartitionLocks, number>();
    for (const each of this.partitions.values()) {
      const isReady = each.retryAtMs <= sentMs && !each.mustList;
      if (isReady) partitions.set(each, each.generation);
    }
    const pending = { records, waits, reserves, sentMs, acknowledged, partitions };
    this.#inFlight.push(pending);
    if (records > 0) this.fetchedMs = sentMs;
    return pending;
  }

  #nextEpoch(): number {
    const epoch = this.#epoch;
    this.#epoch = epoch === 2 ** 31 - 1 ? 1 : epoch + 1;
    return epoch;
  }

  #topicsOf(named: readonly PartitionLocks[], { acknowledged }: InFlightRequest) {
    const partitions = named.map((each) => ({
      partitionIndex: each.topicPartition.partition,
      acknowledgementBatches: acknowledged.get(each)?.batches.map(toWireBatch) ?? [],
      listsAllLocks: acknowledged.get(each)?.listsAllLocks || undefined,
    }));
    return partitions.length === 0 ? [] : [{ topicId: this.#topicId, partitions }];
  }

  #fetchBody(pending: InFlightRequest) {
    const { context, memberId, isSordini } = this.#host;
    const { acknowledged, records, waits } = pending;
    const partitions = [...pending.partitions.keys()];
    const before = this.#added;
    this.#added = new Set(partitions.map(({ topicPartition }) => topicPartition.partition));
    const forgotten = [...before].filter((partition) => !this.#added.has(partition));
    const named = partitions.filter(
      (each) => acknowledged.has(each) || !before.has(each.topicPartition.partition),
    );
    // On Kafka, the next acknowledgement has to wait for the end of this fetch.
    const isShort = (!isSordini && this.hasLocks) || partitions.length < this.partitions.size;
    const waitMs = isShort ? 3 * shortFetchWaitMs : fetchWaitMsDefault;
    const bytes = isSordini ? Infinity : kafkaBytes.base + records * kafkaBytes.perRecord;
    return {
      groupId: context.group,
      memberId,
      workerSession: this.#epoch === 0 ? this.#host.nextSessionNumber() : undefined,
      shareSessionEpoch: this.#nextEpoch(),
      maxWaitMs: waits ? waitMs : 0,
      minBytes: 1,
      maxBytes: Math.min(bytes, fetchResponseBytesMax),
      maxRecords: records,
      batchSize: records,
      shareAcquireMode: exactAcquireMode,
      topics: this.#topicsOf(named, pending),
      forgottenTopicsData:
        forgotten.length === 0 ? [] : [{ topicId: this.#topicId, partitions: forgotten }],
      isInterruptible: true,
    };
  }

  async #fetch(connection: BrokerConnection, pending: InFlightRequest): Promise<void> {
    const body = this.#fetchBody(pending);
    const request = { api: apis.shareFetch, body, timeoutMs: this.#timeoutMs, minVersion: 2 };
    const response = await connection.request(request);
    if (!this.#inFlight.includes(pending)) return;
    const { responses, acquisitionLockTimeoutMs } = throwIfError(response);
    const results = responses[0]?.partitions ?? [];
    const acknowledgements = results.map((result) => ({
      partitionIndex: result.partitionIndex,
      errorCode: result.acknowledgeErrorCode,
      errorMessage: result.acknowledgeErrorMessage,
      staleRecords: result.staleRecords,
    }));
    this.#end(pending, acknowledgements, acquisitionLockTimeoutMs);
    for (const result of results) this.#receive(pending, result);
    if (pending.records === 0) return;
    this.isBusy = results.some(({ acquiredRecords }) => acquiredRecords.length > 0);
    for (const each of pending.partitions.keys())
      if (each.retryAtMs <= pending.sentMs) each.wait = null;
  }

  async #acknowledge(connection: BrokerConnection, pending: InFlightRequest, isRenewAck: boolean) {
    const body = {
      groupId: this.#host.context.group,
      memberId: this.#host.memberId,
      shareSessionEpoch: this.#nextEpoch(),
      isRenewAck,
      topics: this.#topicsOf([...pending.acknowledged.keys()], pending),
    };
    const request = { api: apis.shareAcknowledge, body, timeoutMs: this.#timeoutMs };
    const response = await connection.request(request);
    if (!this.#inFlight.includes(pending)) return;
    const { responses, acquisitionLockTimeoutMs } = throwIfError(response);
    this.#end(pending, responses[0]?.partitions ?? [], acquisitionLockTimeoutMs);
  }

  /** Completes the oldest in-flight request, and applies the results of its acknowledgements. */
  #end(
    { acknowledged, sentMs, partitions }: InFlightRequest,
    results: readonly AcknowledgeResult[],
    durationMs: Millis,
  ): void {
    this.#inFlight.shift();
    if (durationMs > 0) for (const owner of partitions.keys()) owner.durationMs = durationMs;
    const failures = results.filter((each) => each.errorCode !== 0 || each.staleRecords?.length);
    for (const [owner, sent] of acknowledged) {
      if (partitions.get(owner) !== owner.generation) continue;
      const { topicPartition } = owner;
      const failure = failures.find((each) => each.partitionIndex === topicPartition.partition);
      if (failure?.errorCode) {
        this.#host.context.metadata.refreshSoon([this.#leader]);
        owner.refuse(sent, errorOf(failure.errorCode, failure.errorMessage, topicPartition));
      } else owner.confirm(sent, sentMs, failure?.staleRecords);
    }
  }

  #receive({ partitions, sentMs }: InFlightRequest, fetched: Fetched): void {
    const { partitionIndex, errorCode, errorMessage, acquiredRecords, records } = fetched;
    const { metadata } = this.#host.context;
    const owner = this.partitions.get(partitionIndex);
    if (owner === undefined || partitions.get(owner) !== owner.generation) return;
    if (errorCode !== 0) {
      metadata.refreshSoon([this.#leader]);
      return owner.fail(errorOf(errorCode, errorMessage, owner.topicPartition));
    }
    const locks: Lock[] = [];
    for (const range of acquiredRecords.toSorted((a, b) => a.firstOffset - b.firstOffset)) {
      for (let offset = range.firstOffset; offset <= range.lastOffset; offset++) {
        const lock = owner.acquire(offset, range, sentMs);
        if (lock !== null) locks.push(lock);
      }
    }
    if (locks.length > 0) this.#host.onAcquired(locks, records);
  }

  #onError(connection: BrokerConnection | null, error: unknown): void {
    if (connection !== this.#connection) return;
    const { runtime, metadata, group } = this.#host.context;
    this.#state = "none";
    this.#inFlight = [];
    // The broker releases the locks of a closed connection sooner than a slow network reconnects.
    const isUsable = this.#disconnectedMs === null && connection?.isClosed === false;
    if (!isUsable || !this.hasLocks || isFatal(error)) {
      this.#disconnectedMs ??= runtime.clock.monotonicMs();
      this.#connection = null;
      connection?.close();
    }
    for (const locks of this.partitions.values()) locks.resendAll();
    if (isFatal(error)) {
      for (const locks of this.partitions.values()) locks.loseAll("the worker has failed");
      return this.#host.onFailed(error);
    }
    const { nodeId } = this.#leader;
    runtime.log?.debug({ group, nodeId, err: error }, "Reopening a share session");
    for (const locks of this.partitions.values()) locks.fail(error as SordiniError);
    metadata.refreshAfterFailover(nodeId);
    this.#host.onChange();
  }
}

function takeDue(partitions: readonly PartitionLocks[]): InFlightRequest["acknowledged"] {
  const acknowledged = new Map<PartitionLocks, Acknowledgements>();
  for (const each of partitions) if (each.hasDue) acknowledged.set(each, each.takeDue());
  return acknowledged;
}
