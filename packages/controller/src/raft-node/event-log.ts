import {
  type Clock,
  type LogSink,
  type NodeId,
  rejectionLogIntervalMs,
  unreachable,
} from "@sordini/base";
import type { EventSink } from "@sordini/model";
import type { RaftEvent, RoleName } from "@sordini/raft";

const roleMessages: Readonly<Record<RoleName, string>> = {
  follower: "This controller is now a Raft follower",
  prospective: "Started a Raft pre-vote",
  candidate: "Started a Raft election",
  leader: "Won the Raft election",
};

type EventOf<Kind> = Extract<RaftEvent, { kind: Kind }>;

export interface RaftEventLogOptions {
  readonly log: LogSink;
  readonly events: EventSink;
  readonly clock: Clock;
}

/**
 * Logs the events of the Raft core. The steps of an election are logged at debug level, and its
 * result is a cluster event. Refusals are deduplicated and rate-limited.
 */
export class RaftEventLog {
  readonly #options: RaftEventLogOptions;
  #lastRefusal = { text: "", at: Number.NEGATIVE_INFINITY };
  /** The last leader that this node knew of, which may be the node itself. */
  #lastLeader: NodeId | "self" | null = null;
  /** Whether the previous leader asked this node to start its latest election. */
  #wasHandedOver = false;
  #isActive = false;
  #voterIds = "";

  constructor(options: RaftEventLogOptions) {
    this.#options = options;
  }

  write(event: RaftEvent): void {
    const { log } = this.#options;
    if (event.kind === "refused" && !this.#isNew(event)) return;
    const { kind: _, ...fields } = event;
    switch (event.kind) {
      case "role":
        return this.#onRole(event);
      case "leaderReady":
        return this.#onElected(event);
      case "voters":
        return this.#onVoters(event);
      case "truncated":
        return log.info("Truncated the Raft log to match the leader", fields);
      case "transferFailed":
        return log.info("Failed to transfer Raft leadership", fields);
      case "refused":
        return log.warn("Rejected a Raft message", fields);
      case "followerRegressed":
        return log.warn("A Raft follower lost entries that it had acknowledged", fields);
      default:
        return unreachable(event);
    }
  }

  #onRole({ role, term, leader: peer, reason }: EventOf<"role">): void {
    const { log, events } = this.#options;
    const leader = peer?.nodeId ?? null;
    if (this.#isActive) {
      this.#isActive = false;
      const message = `No longer the active controller (${reason})`;
      events.record({ type: "controller.resigned", message });
    }
    if (role === "candidate") this.#wasHandedOver = reason.startsWith("leadership transfer");
    if (role === "follower" && leader !== null && leader !== this.#lastLeader) {
      this.#lastLeader = leader;
      log.info(roleMessages[role], { term, leader });
    } else {
      log.debug(roleMessages[role], { term, leader, reason });
    }
  }

  #onElected({ term }: EventOf<"leaderReady">): void {
    const message = `Became the active controller in epoch ${term} because ${this.#electionCause}`;
    this.#options.events.record({ type: "controller.elected", message });
    this.#lastLeader = "self";
    this.#isActive = true;
  }

  get #electionCause(): string {
    const previous = this.#lastLeader;
    if (previous === null || previous === "self") return "the quorum had no leader";
    return `controller ${previous} ${this.#wasHandedOver ? "handed over" : "stopped responding"}`;
  }

  /** The voter set also changes when it records an endpoint or a directory id, which is routine. */
  #onVoters({ index, voters }: EventOf<"voters">): void {
    const { log } = this.#options;
    const voterIds = voters.map(({ nodeId }) => nodeId).join();
    if (voterIds === this.#voterIds) log.debug("The Raft voter set has changed", { index, voters });
    else log.info("The Raft voter set has changed", { index, voters });
    this.#voterIds = voterIds;
  }

  #isNew({ from, reason }: EventOf<"refused">): boolean {
    const now = this.#options.clock.monotonicMs();
    const text = `${from.nodeId} ${from.directoryId} ${reason}`;
    const isRepeated = text === this.#lastRefusal.text;
    if (isRepeated || now - this.#lastRefusal.at < rejectionLogIntervalMs) return false;
    this.#lastRefusal = { text, at: now };
    return true;
  }
}
