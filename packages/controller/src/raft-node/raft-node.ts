import {
  assert,
  type Clock,
  type DirectoryId,
  type LogSink,
  MalformedError,
  type Millis,
  type NodeId,
  type Rng,
  type Steps,
  type Timers,
} from "@sordini/base";
import type { EventSink } from "@sordini/model";
import {
  createRaft,
  type EndpointUpdate,
  type Entry,
  type Index,
  type IndexRange,
  type Input,
  knownLeader,
  type LogId,
  type Peer,
  proposalEntriesMax,
  type RaftEvent,
  type RaftOptions,
  type RaftState,
  type ReceivedChunk,
  type Snapshot,
  step,
  type Term,
  type Voter,
  type VoterChange,
} from "@sordini/raft";
import { raftOverloadMsMax } from "../limits.ts";
import { Alarm } from "./alarm.ts";
import { DiskQueue } from "./disk-queue.ts";
import { EntryLog } from "./entry-log.ts";
import { EntryQuarantine } from "./entry-quarantine.ts";
import { RaftEventLog } from "./event-log.ts";
import { IncomingSnapshot } from "./incoming-snapshot.ts";
import { MessageSender } from "./message-sender.ts";
import {
  type ChangeDone,
  PendingRequests,
  type Proposal,
  type ProposeResult,
  type ReadResult,
} from "./pending-requests.ts";
import { decodeMessage } from "./raft-codec.ts";
import type { OpenedRaftStore } from "../raft-store/open.ts";
import type { RaftStore } from "../raft-store/raft-store.ts";
import { SnapshotSchedule } from "./snapshot-schedule.ts";
import { runAcrossTicks } from "./run-steps.ts";

/** The replicated state machine. The node calls it in log order. */
export interface StateMachine {
  /** Applies committed entries. Each index is delivered exactly once and without gaps. */
  apply(entries: readonly Entry[]): void;
  /** Replaces the state with a payload that `snapshot()` produced at `at` on any node. */
  loadSnapshot(payload: Uint8Array, at: LogId): void;
  /** Encodes the current state in steps. Entries applied between the steps are not included. */
  snapshot(): Steps<Uint8Array>;
  /** This node is the leader and has applied all entries of earlier terms (B24). */
  onLeading(): void;
  /** This node is not the leader. `leader` is null while the leader is unknown. */
  onFollowing(leader: Peer | null, term: Term): void;
}

export interface RaftNodeOptions {
  readonly nodeId: NodeId;
  readonly bootstrapVoters: readonly Voter[];
  readonly opened: OpenedRaftStore;
  readonly machine: StateMachine;
  /** Sends an encoded message. It may be lost, delayed or duplicated, but never changed. */
  readonly send: (to: Voter, message: Uint8Array) => void;
  readonly clock: Clock;
  readonly timers: Timers;
  /** For election jitter and leadership ids. */
  readonly rng: Rng;
  readonly log: LogSink;
  readonly events: EventSink;
  readonly raft: RaftOptions;
  readonly snapshotInterval: { readonly entries: number; readonly bytes: number };
  /**
   * Called once if the node stops after a disk error or a failed assertion. The process must exit.
   */
  readonly onFailed: (error: unknown) => void;
}

/** The callbacks that wait for the result of an input. */
interface Waiting {
  readonly proposals: readonly Proposal[];
  readonly change: ChangeDone | null;
}

const noCallbacks: Waiting = { proposals: [], change: null };

/**
 * The driver of the Raft core. It feeds inputs to `step` and executes the outputs: entries go to
 * memory immediately and to disk in batches, messages wait for the write that they depend on, and
 * committed entries go to the state machine in order.
 */
export class RaftNode {
  readonly self: Peer;
  readonly entries: EntryLog;
  readonly #options: RaftNodeOptions;
  readonly #store: RaftStore;
  readonly #disk: DiskQueue;
  readonly #sender: MessageSender;
  readonly #pending = new PendingRequests();
  readonly #incoming = new IncomingSnapshot();
  readonly #snapshots: SnapshotSchedule;
  readonly #inbox: { readonly input: Input; readonly waiting: Waiting }[] = [];
  readonly #core: RaftState;
  readonly #alarm: Alarm;
  readonly #eventLog: RaftEventLog;
  readonly #quarantine: EntryQuarantine;
  #running = false;
  #stopped = false;
  #applied: Index;
  #appliedTerm: Term;
  #isCaughtUp = false;
  #proposals: Proposal[] = [];
  /** The state machine's `onLeading` is called once this entry has been applied. */
  #leadFrom: Index | null = null;

  constructor(options: RaftNodeOptions) {
    const { opened, nodeId } = options;
    const { snapshot } = opened.recovered;
    this.#options = options;
    this.#store = opened.store;
    this.#eventLog = new RaftEventLog(options);
    this.self = { nodeId, directoryId: opened.store.directoryId };
    this.entries = new EntryLog(snapshot?.index ?? 0, opened.entries);
    this.#applied = snapshot?.index ?? 0;
    this.#appliedTerm = snapshot?.term ?? 0;
    this.#snapshots = new SnapshotSchedule(options.snapshotInterval, this.#applied);
    this.#disk = new DiskQueue(opened.store, {
      onPersisted: (sequence) => this.#handle({ kind: "persisted", sequence }),
      onRepaired: () => this.#onRepaired(),
      onFailure: (error) => this.#fail(error),
    });
    this.#sender = new MessageSender({
      send: options.send,
      entries: this.entries,
      disk: this.#disk,
      store: opened.store,
      isStopped: () => this.#stopped,
      onFailure: this.#failLater,
    });
    this.#alarm = new Alarm({
      ...options,
      intervalMs: options.raft.heartbeatMs * 1.5, // A punctual heartbeat arrives before this.
      ring: () => {
        if (!this.#stopped) this.#handle({ kind: "tick" });
      },
    });
    this.#core = createRaft({
      self: this.self,
      bootstrapVoters: options.bootstrapVoters,
      recovered: opened.recovered,
      canVote: opened.canVote,
      random: options.rng,
      options: options.raft,
      now: this.#alarm.now(),
    });
    const parts = { core: this.#core, entries: this.entries, disk: this.#disk, log: options.log };
    this.#quarantine = new EntryQuarantine(parts, opened.store.commit);
  }

  /** Loads the state machine from the snapshot and starts the node. */
  start(): void {
    const { opened, machine, log } = this.#options;
    if (opened.reason !== null) log.error(opened.reason);
    const { snapshot } = opened.recovered;
    if (snapshot !== null && opened.snapshotPayload !== null) {
      machine.loadSnapshot(opened.snapshotPayload, snapshot);
    }
    this.#handle({ kind: "tick" });
  }

  /** Resigns if this node is the leader, stops, and closes the store once the disk is idle. */
  async stop(): Promise<void> {
    this.resign();
    await this.#halt();
    await this.#store.close();
  }

  /** Hands over to another voter if this node is the leader. `reason` appears in the log. */
  resign(reason?: string): void {
    if (!this.#stopped) this.#handle({ kind: "resign", reason });
  }

  get applied(): Index {
    return this.#applied;
  }

  /** Becomes true once this node has applied all entries that a leader has committed. */
  get isCaughtUp(): boolean {
    return this.#isCaughtUp;
  }

  get leader(): Peer | null {
    return knownLeader(this.#core);
  }

  /** The current time on the Raft core's clock, which excludes stalls. */
  get now(): Millis {
    return this.#alarm.now();
  }

  /** The Raft state, for inspection only. */
  get core(): RaftState {
    return this.#core;
  }

  /** Handles a message from a peer. Throws MalformedError if it cannot be decoded. */
  receive(from: Peer, bytes: Uint8Array): void {
    if (this.#stopped) return;
    const { to, message } = decodeMessage(bytes);
    this.#handle({ kind: "message", from, to, message });
    const report = this.#quarantine.reportFor(message);
    if (report !== null) this.#sender.transmit(from, report);
    // A new leader's commit index is current only once an entry of its term has been committed.
    if (message.kind === "append" && message.term === this.#appliedTerm) {
      this.#isCaughtUp ||= this.#applied >= message.commit;
    }
  }

  /** Reports a broken connection to or from a controller, as a hint that it may be down. */
  peerLost(nodeId: NodeId, directoryId: DirectoryId | null): void {
    const { leader } = this;
    const isOther = directoryId !== null && leader !== null && leader.directoryId !== directoryId;
    if (!this.#stopped && !isOther) this.#handle({ kind: "peerLost", nodeId });
  }

  /**
   * Proposes one entry. Proposals from the same event-loop tick are batched and keep their order.
   * `done` is called exactly once; after a commit, this happens right after the entry is applied.
   */
  propose(payload: Uint8Array, done: (result: ProposeResult) => void): void {
    if (this.#stopped) {
      done({ outcome: "refused", refusal: { reason: "notLeader", leader: null } });
      return;
    }
    this.#proposals.push({ payload, done });
    if (this.#proposals.length === 1) this.#options.timers.soon(() => this.#flushProposals());
  }

  /** Changes the voter set (I10). `done` is called as for `propose`. */
  changeVoters(change: VoterChange | EndpointUpdate, done: ChangeDone): void {
    if (this.#stopped) {
      done({ outcome: "refused", refusal: { reason: "notLeader", leader: null } });
      return;
    }
    this.#handle(change, { ...noCallbacks, change: done });
  }

  /** Resolves as ready once all entries committed before the call are applied (ReadIndex, I12). */
  readIndex(): Promise<ReadResult> {
    return new Promise((resolve) => {
      const id = this.#pending.addRead(resolve);
      if (this.#stopped) this.#pending.onStopped([]);
      else this.#handle({ kind: "readIndex", id });
    });
  }

  #flushProposals(): void {
    while (this.#proposals.length > 0 && !this.#stopped) {
      const proposals = this.#proposals.splice(0, proposalEntriesMax);
      const payloads = proposals.map(({ payload }) => payload);
      this.#handle({ kind: "propose", payloads }, { ...noCallbacks, proposals });
    }
  }

  // ------------------------------------------------------------------------------- the event loop

  /** Handling an output can cause new inputs. They are queued, because `step` is not reentrant. */
  #handle(input: Input, waiting: Waiting = noCallbacks): void {
    this.#inbox.push({ input, waiting });
    if (this.#running) return;
    this.#running = true;
    try {
      for (;;) {
        const next = this.#inbox.shift();
        if (next === undefined || this.#stopped) break;
        this.#step(next.input, next.waiting);
      }
    } catch (error) {
      // An invariant is violated, so it is not safe to continue.
      this.#fail(error);
    } finally {
      this.#running = false;
    }
  }

  #step(input: Input, { proposals, change }: Waiting): void {
    this.#core.overloadMs = Math.min(this.#alarm.overloadMs, raftOverloadMsMax);
    const output = step(this.#core, input, this.#alarm.now());
    this.#quarantine.beforeOutput(output);
    if (output.persist !== null) {
      this.entries.apply(output.persist);
      this.#disk.persist(output.persist, this.#quarantine.commitToStore);
    }
    for (const send of output.sends) this.#sender.dispatch(send);
    if (output.proposed !== null) this.#pending.onProposed(proposals, output.proposed);
    if (output.changed !== null && change !== null) this.#pending.onChanged(change, output.changed);
    this.#onEvents(output.events);
    if (output.committed !== null) this.#apply(output.committed);
    for (const read of output.reads) this.#pending.onReadResult(read, this.#applied);
    if (output.received !== null) this.#onChunk(output.received);
    if (output.compactTo !== null) {
      this.entries.compactTo(output.compactTo);
      this.#disk.compactTo(output.compactTo);
    }
    this.#alarm.ringAt(output.wakeAt);
  }

  #onEvents(events: readonly RaftEvent[]): void {
    const { machine } = this.#options;
    for (const event of events) {
      this.#eventLog.write(event);
      if (event.kind === "leaderReady") this.#leadFrom = event.index;
      if (event.kind !== "role") continue;
      if (event.role === "leader") continue;
      this.#leadFrom = null;
      this.#pending.onLeadershipLost(event.leader);
      machine.onFollowing(event.leader, event.term);
    }
  }

  // ---------------------------------------------------------------------------------- applied log

  #apply(range: IndexRange): void {
    this.#applyEntries(this.entries.range(range));
    if (this.#leadFrom === null || this.#applied < this.#leadFrom) return;
    this.#leadFrom = null;
    this.#isCaughtUp = true;
    this.#options.machine.onLeading();
  }

  #applyEntries(entries: readonly Entry[]): void {
    const last = entries.at(-1) as Entry;
    assert(entries[0]?.index === this.#applied + 1, `I7: a gap after ${this.#applied}`);
    this.#options.machine.apply(entries);
    this.#applied = last.index;
    this.#appliedTerm = last.term;
    for (const entry of entries) this.#pending.onApplied(entry);
    this.#pending.onAppliedUpTo(this.#applied);
    this.#checkRepaired();
    if (this.#snapshots.isDue(entries)) this.#takeSnapshot().catch(this.#failLater);
  }

  // ------------------------------------------------------------------------------------- snapshots

  async #takeSnapshot(): Promise<void> {
    const { machine, timers } = this.#options;
    const index = this.#applied;
    const voters = this.#core.log.voters.at(index);
    const snapshot = { ...this.#core.log.idAt(index), voters };
    this.#snapshots.begin();
    const payload = await runAcrossTicks(machine.snapshot(), timers);
    if (this.#stopped) return;
    await this.#store.writeSnapshot(snapshot, payload);
    if (this.#stopped) return;
    // Reporting the previous snapshot instead of this one retains entries for lagging followers.
    const report = this.#snapshots.written(snapshot, payload.length);
    if (report !== null) this.#handle({ kind: "snapshotWritten", index: report });
  }

  #onChunk(chunk: ReceivedChunk): void {
    const file = this.#incoming.add(chunk);
    if (file === null) return;
    const { snapshot } = chunk;
    if (file === "tooLarge") {
      this.#handle({ kind: "snapshotFailed", snapshot });
      return;
    }
    this.#quarantine.beforeSnapshot(snapshot, () => this.#install(snapshot, file));
  }

  #install(snapshot: Snapshot, file: Uint8Array): void {
    this.#store.writeSnapshotFile(snapshot, file).then(
      (payload) => this.#load(snapshot, payload),
      (error: unknown) => {
        if (!(error instanceof MalformedError)) this.#fail(error);
        else if (!this.#stopped) this.#handle({ kind: "snapshotFailed", snapshot });
      },
    );
  }

  #load(snapshot: Snapshot, payload: Uint8Array): void {
    if (this.#stopped) return;
    // If entries beyond the snapshot were applied in the meantime, it is not loaded.
    if (snapshot.index > this.#applied) {
      try {
        this.#options.machine.loadSnapshot(payload, snapshot);
      } catch (error) {
        this.#fail(error);
        return;
      }
      this.#applied = snapshot.index;
      this.#appliedTerm = snapshot.term;
      this.#snapshots.loaded(snapshot.index);
    }
    this.#handle({ kind: "snapshotLoaded", snapshot });
    this.#pending.onAppliedUpTo(this.#applied);
    this.#checkRepaired();
  }

  // ---------------------------------------------------------------------------------------- repair

  /**
   * After corruption, this node does not vote until it has recovered every entry that it may have
   * acknowledged (I13). That is the case once it has applied up to its former last index, or has
   * applied an entry of a later term, whose leader had all entries committed earlier (I4).
   */
  #checkRepaired(): void {
    const { unverifiedUpTo } = this.#store;
    if (unverifiedUpTo === null) return;
    const complete =
      this.#applied >= unverifiedUpTo.index || this.#appliedTerm > unverifiedUpTo.term;
    if (complete) this.#disk.markRepaired();
  }

  /** Enables voting, as a restart with an intact log would. */
  #onRepaired(): void {
    if (this.#store.voteLost || this.#core.canVote) return;
    this.#options.log.info("The Raft log is repaired, and this node can vote again");
    this.#handle({ kind: "repaired" });
  }

  // ------------------------------------------------------------------------------------------- end

  async #halt(): Promise<void> {
    this.#stopped = true;
    this.#alarm.cancel();
    this.#pending.onStopped(this.#proposals.splice(0));
    await this.#disk.stop();
  }

  readonly #failLater = (error: unknown): void => this.#fail(error);

  /**
   * Reports the failure without waiting for the disk, which may hang. Otherwise brokers would keep
   * their sessions with a controller that no longer works.
   */
  #fail(error: unknown): void {
    if (this.#stopped) return;
    this.#options.log.error("Stopping the Raft node after a fatal error", { error: String(error) });
    void this.#halt();
    this.#options.onFailed(error);
  }
}
