import type { Clock, LogSink } from "@sordini/base";
import type { RaftEvent } from "@sordini/raft";
import { refusalLogMsMin } from "../limits.ts";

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
    const { kind, ...facts } = event;
    const fields = "leader" in facts ? { ...facts, leader: facts.leader?.nodeId ?? null } : facts;
    if (kind === "refused") {
      log.warn("Rejected a Raft message", fields);
    } else if (kind === "followerRegressed") {
      log.warn("A Raft follower lost entries that it had acknowledged", fields);
    } else {
      log.info(`raft: ${kind}`, fields);
    }
  }

  #isNew({ from, reason }: Extract<RaftEvent, { kind: "refused" }>): boolean {
    const now = this.#clock.monotonicMs();
    const text = `${from.nodeId} ${from.directoryId} ${reason}`;
    const isRepeated = text === this.#lastRefusal.text;
    if (isRepeated || now - this.#lastRefusal.at < refusalLogMsMin) return false;
    this.#lastRefusal = { text, at: now };
    return true;
  }
}
