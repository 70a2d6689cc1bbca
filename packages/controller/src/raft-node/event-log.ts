import { type Clock, type LogSink, rejectionLogIntervalMs, unreachable } from "@sordini/base";
import type { RaftEvent, RoleName } from "@sordini/raft";

const roleMessages: Readonly<Record<RoleName, string>> = {
  follower: "This controller is now a Raft follower",
  prospective: "Started a Raft pre-vote",
  candidate: "Started a Raft election",
  leader: "Won the Raft election",
};

/** Logs the events of the Raft core. Refusals are deduplicated and rate-limited. */
export class RaftEventLog {
  readonly #log: LogSink;
  readonly #clock: Clock;
  #lastRefusal = { text: "", at: Number.NEGATIVE_INFINITY };

  constructor({ log, clock }: { readonly log: LogSink; readonly clock: Clock }) {
    this.#log = log;
    this.#clock = clock;
  }

  write(event: RaftEvent): void {
    const log = this.#log;
    if (event.kind === "refused" && !this.#isNew(event)) return;
    const { kind: _, ...details } = event;
    const fields =
      "leader" in details ? { ...details, leader: details.leader?.nodeId ?? null } : details;
    switch (event.kind) {
      case "role":
        return log.info(roleMessages[event.role], fields);
      case "leaderReady":
        return log.info("Committed the first entry of this term as the Raft leader", fields);
      case "voters":
        return log.info("The Raft voter set has changed", fields);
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

  #isNew({ from, reason }: Extract<RaftEvent, { kind: "refused" }>): boolean {
    const now = this.#clock.monotonicMs();
    const text = `${from.nodeId} ${from.directoryId} ${reason}`;
    const isRepeated = text === this.#lastRefusal.text;
    if (isRepeated || now - this.#lastRefusal.at < rejectionLogIntervalMs) return false;
    this.#lastRefusal = { text, at: now };
    return true;
  }
}
