import type { Millis } from "@sordini/base";
import { type ClusterView, InvariantViolation } from "../cluster-view.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";

interface Contact {
  /** The time of the last contact on the follower's own clock. */
  readonly leaderContactAt: Millis;
  /** The same moment in virtual time. */
  readonly atMs: Millis;
}

/**
 * The shortest silence after which a follower may campaign, in minimum election timeouts. It is
 * below 1 because a faulty clock runs at up to 1.5 times true speed.
 */
const silenceMin = 0.6;

/**
 * Checks that a follower does not campaign while it hears from its leader (I11). This catches an
 * election timer that some of the leader's messages fail to reset (B18). A follower whose
 * connection to the leader broke may campaign immediately, because it first drops its leader.
 */
export class ElectionTimeouts implements RaftRule {
  readonly #cluster: ClusterView;
  readonly #contacts = new Map<string, Contact>();

  constructor(cluster: ClusterView) {
    this.#cluster = cluster;
  }

  check({ name, core, before }: ControllerObservation): void {
    const { role, options } = core;
    const { nowMs } = this.#cluster;
    const contact = before === null ? undefined : this.#contacts.get(name);
    if (role.kind === "follower" && role.leader !== null) {
      const { leaderContactAt } = role;
      if (contact?.leaderContactAt !== leaderContactAt)
        this.#contacts.set(name, { leaderContactAt, atMs: nowMs });
      return;
    }
    this.#contacts.delete(name);
    if (role.kind !== "prospective" || contact === undefined) return;
    const silentMs = nowMs - contact.atMs;
    if (silentMs >= (options.silenceMs + options.electionTimeoutMs.min) * silenceMin) return;
    const text = `${name} campaigned ${silentMs.toFixed(1)} ms after it heard from its leader`;
    throw new InvariantViolation("I11", text);
  }
}
