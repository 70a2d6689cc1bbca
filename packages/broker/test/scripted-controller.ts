import { type Failure, failure, isFailure, type NodeId, Prng } from "@sordini/base";
import {
  applyBatch,
  type Command,
  type CommandReply,
  type CommittedEntry,
  confirmingBrokerOf,
  emptyImage,
  encodeRecords,
  type Image,
  isLive,
  type LeaderlessPartition,
  type LogReport,
  type MetadataRecord,
  partitionOf,
  plan,
  reassignmentsOf,
  type Registration,
  type ReplyTo,
  type ReportedLog,
  type SessionHeartbeat,
} from "@sordini/metadata";
import type { SessionEvents } from "../src/ports/ports.ts";

/** One broker's session. */
interface Session {
  readonly registration: Registration;
  readonly events: SessionEvents;
  next: number;
}

interface Election {
  readonly partition: LeaderlessPartition;
  readonly logs: Map<NodeId, ReportedLog>;
}

function keyOf({ topicId, partition, leaderEpoch }: LeaderlessPartition): string {
  return `${topicId} ${partition} ${leaderEpoch}`;
}

/**
 * An active controller without a quorum. It plans commands with the production code and commits
 * them immediately. The test decides when brokers are fenced and which proposals get a response.
 */
export class ScriptedController {
  image: Image = emptyImage;
  readonly entries: CommittedEntry[] = [];
  /** Every alterPartition that arrived, also those that are held back. */
  readonly proposals: Extract<Command, { kind: "alterPartition" }>[] = [];
  readonly heartbeats = new Map<NodeId, SessionHeartbeat>();
  /**
   * How alterPartition is handled. "hold" neither applies it nor responds. "contradict" commits it,
   * but responds with the rejection that a second copy would get and delays the metadata.
   */
  alterPartitions: "respond" | "hold" | "contradict" = "respond";
  /** If set, every registration is rejected with this error. */
  rejection: Failure | null = null;
  /** Brokers to which no metadata is pushed until `resumeMetadata`. */
  readonly #lagging = new Set<NodeId>();
  readonly #sessions = new Map<NodeId, Session>();
  readonly #rng = new Prng(7);
  readonly #elections = new Map<string, Election>();

  /** Runs a command for the test, and throws if it fails. */
  run<C extends Command>(command: C): ReplyTo<C> {
    const reply = this.submit(command);
    if (isFailure(reply)) throw new Error(`${command.kind}: ${reply.error}, ${reply.message}`);
    return reply as ReplyTo<C>;
  }

  submit(command: Command): CommandReply | Failure {
    if (command.kind === "alterPartition") this.proposals.push(command);
    const planned = plan(this.image, command, {
      rng: this.#rng,
      staticConfigs: new Map(),
      reportedLogs: (partition) => this.#elections.get(keyOf(partition))?.logs,
    });
    if (isFailure(planned)) return planned;
    if (planned.records.length > 0) this.commit(planned.records);
    // Unlike the real controller, this one confirms moves without waiting for a heartbeat.
    if (command.kind !== "confirmMoves") {
      const partitions = reassignmentsOf(this.image).filter(
        (state) => confirmingBrokerOf(state) !== undefined,
      );
      this.run({ kind: "confirmMoves", partitions });
    }
    return planned.reply;
  }

  commit(records: readonly MetadataRecord[]): void {
    this.image = applyBatch(this.image, records).image;
    const offset = this.entries.length + 1;
    this.entries.push({ offset, epoch: 1, records: encodeRecords(records) });
    if (this.alterPartitions === "contradict") return;
    for (const session of this.#sessions.values()) this.#pump(session);
  }

  reportLogs({ brokerId, brokerEpoch, partitions }: LogReport): void {
    for (const { log, ...partition } of partitions) {
      const election: Election = this.#elections.get(keyOf(partition)) ?? {
        partition,
        logs: new Map(),
      };
      election.logs.set(brokerId, { brokerEpoch, log: log && { ...log, brokerId } });
      this.#elections.set(keyOf(partition), election);
    }
    this.#electByLogs();
  }

  /** Unlike the real controller, this one does not wait for brokers that are down. */
  #electByLogs(): void {
    for (const { partition, logs } of this.#elections.values()) {
      const { replicas = [] } = partitionOf(this.image, partition) ?? {};
      if (replicas.some((id) => isLive(this.image.brokers.get(id)) && !logs.has(id))) continue;
      this.run({ kind: "electByLogs", partitions: [partition] });
    }
  }

  /** Handles a broker's new session. */
  open(registration: Registration, events: SessionEvents): void {
    const {
      brokerId,
      clusterId: _,
      metadataOffset,
      previousBrokerEpoch: __,
      recordedBrokerEpoch,
      ...rest
    } = registration;
    const isLost = recordedBrokerEpoch > this.image.lastBrokerEpoch;
    const refused = isLost ? failure("INVALID_REQUEST", "the metadata is lost") : this.rejection;
    if (refused !== null) {
      events.onRejected({ ...refused, controllerId: -1 });
      return;
    }
    const known = this.image.brokers.get(brokerId);
    if (known !== undefined && !known.fenced && known.incarnationId !== rest.incarnationId) {
      this.fence(brokerId);
    }
    const reply = this.submit({ kind: "registerBroker", brokerId, ...rest });
    if (isFailure(reply)) {
      events.onRejected({ ...reply, controllerId: -1 });
      return;
    }
    const { brokerEpoch } = reply as ReplyTo<Extract<Command, { kind: "registerBroker" }>>;
    const session = { registration, events, next: Math.max(1, metadataOffset) };
    this.#sessions.set(brokerId, session);
    events.onAccepted({ brokerEpoch, sessionTimeoutMs: 3000, heartbeatIntervalMs: 250 });
    this.#pump(session);
  }

  heartbeat(brokerId: NodeId, events: SessionEvents, heartbeat: SessionHeartbeat): void {
    if (this.#sessions.get(brokerId)?.events !== events) return;
    this.heartbeats.set(brokerId, heartbeat);
    const broker = this.image.brokers.get(brokerId);
    if (broker === undefined) return;
    const { brokerEpoch, fenced } = broker;
    let leadershipsLeft = 0;
    if (heartbeat.wantsShutdown) {
      leadershipsLeft = this.run({ kind: "shutDownBroker", brokerId, brokerEpoch }).leadershipsLeft;
    } else if (heartbeat.offlineDirectoryIds.length > 0) {
      if (!fenced) this.run({ kind: "fenceBroker", brokerId, brokerEpoch });
    } else if (fenced && heartbeat.wantsUnfenced) {
      this.run({ kind: "unfenceBroker", brokerId, brokerEpoch });
    }
    this.#electByLogs();
    events.onHeartbeatReply({
      fenced: this.image.brokers.get(brokerId)?.fenced ?? true,
      mayShutDown: heartbeat.wantsShutdown && leadershipsLeft === 0,
      leadershipsLeft,
    });
  }

  closed(brokerId: NodeId, events: SessionEvents): void {
    if (this.#sessions.get(brokerId)?.events === events) this.#sessions.delete(brokerId);
  }

  pauseMetadata(brokerId: NodeId): void {
    this.#lagging.add(brokerId);
  }

  resumeMetadata(): void {
    this.#lagging.clear();
    for (const session of this.#sessions.values()) this.#pump(session);
  }

  fence(brokerId: NodeId): void {
    const brokerEpoch = this.image.brokers.get(brokerId)?.brokerEpoch ?? -1;
    this.run({ kind: "fenceBroker", brokerId, brokerEpoch });
  }

  respond(command: Command): CommandReply | Failure | null {
    if (command.kind === "alterPartition" && this.alterPartitions === "hold") {
      this.proposals.push(command);
      return null;
    }
    const reply = this.submit(command);
    return this.alterPartitions === "contradict" ? this.#contradict(command) : reply;
  }

  #contradict(command: Command): CommandReply | Failure {
    if (command.kind !== "alterPartition") return notActive;
    const results = command.changes.map(({ topicId, partition }) => ({
      ...failure("INVALID_UPDATE_VERSION", "something else was committed meanwhile"),
      topicId,
      partition,
      current: partitionOf(this.image, { topicId, partition }) ?? null,
    }));
    return { kind: "alterPartition", results };
  }

  /** Sends a session the committed entries that it lacks. */
  #pump(session: Session): void {
    if (this.#lagging.has(session.registration.brokerId)) return;
    const entries = this.entries.slice(session.next - 1);
    session.next = this.entries.length + 1;
    if (entries.length > 0) session.events.onEntries(entries, this.entries.length + 1);
  }
}

export const notActive = { ...failure("NOT_CONTROLLER", "not the active one"), controllerId: -1 };
