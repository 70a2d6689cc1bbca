import { isSame } from "@sordini/raft";
import type { Leader, RaftState, Voter } from "@sordini/raft";
import { type ClusterView, InvariantViolation } from "../cluster-view.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";
import { peerName } from "./peer-name.ts";
import { quorumSize } from "../definitions.ts";

interface Contact {
  readonly term: number;
  /** How long the leader has been running without a pause, in virtual milliseconds. */
  awakeMs: number;
  observedAtMs: number;
  /** The most that starvation has added to the timeout in this term. */
  overloadMs: number;
  /** For each voter, the last contact that the leader recorded and `awakeMs` at that moment. */
  readonly lastContacts: Map<string, { readonly contactAt: number; readonly awakeMs: number }>;
}

/**
 * The longest allowed silence, in election timeouts. The margin covers clocks that run at 0.7 times
 * true speed, and the fact that a leader only checks its quorum once per timeout.
 */
const silenceMax = 3.5;
/** A running leader acts at every heartbeat, so a gap of more heartbeats than this is a pause. */
const awakeMax = 2;

/**
 * Checks that a leader resigns when a majority stops responding (I11). This catches a CheckQuorum
 * that is disabled or that counts non-voters (B12, B19). Time during which the leader was paused is
 * not counted.
 */
export class CheckQuorum implements RaftRule {
  readonly #cluster: ClusterView;
  readonly #contacts = new Map<string, Contact>();

  constructor(cluster: ClusterView) {
    this.#cluster = cluster;
  }

  check({ name, peer, core, term, before }: ControllerObservation): void {
    const { role } = core;
    if (role.kind !== "leader") {
      this.#contacts.delete(name);
      return;
    }
    const { nowMs } = this.#cluster;
    let contact = before === null ? undefined : this.#contacts.get(name);
    if (contact?.term !== term) {
      contact = { term, awakeMs: 0, overloadMs: 0, observedAtMs: nowMs, lastContacts: new Map() };
      this.#contacts.set(name, contact);
    }
    const pauseMs = nowMs - contact.observedAtMs;
    contact.awakeMs += Math.min(pauseMs, core.options.heartbeatMs * awakeMax);
    contact.observedAtMs = nowMs;
    recordContacts(contact, role);
    const silentMs = contact.awakeMs - quorumContactAt(contact, { core, self: peer });
    contact.overloadMs = Math.max(contact.overloadMs, core.overloadMs);
    const { silenceMs, electionTimeoutMs } = core.options;
    const timeoutMs = silenceMs + electionTimeoutMs.max + contact.overloadMs;
    if (silentMs <= timeoutMs * silenceMax) return;
    // After a slow election, a leader waits that much longer for its first responses.
    if (contact.awakeMs <= (timeoutMs + role.electionMs) * silenceMax) return;
    const text = `${name} leads term ${term} without contact to a majority for`;
    throw new InvariantViolation("I11", `${text} ${Math.round(silentMs)} ms`);
  }
}

function recordContacts({ lastContacts, awakeMs }: Contact, { followers }: Leader): void {
  for (const { peer, contactAt } of followers.values()) {
    const name = peerName(peer);
    if (lastContacts.get(name)?.contactAt !== contactAt)
      lastContacts.set(name, { contactAt, awakeMs });
  }
}

function quorumContactAt(
  { lastContacts, awakeMs }: Contact,
  { core, self }: { readonly core: RaftState; readonly self: Voter },
): number {
  const voters = core.log.voters.current;
  const times = voters.map((voter) =>
    isSame(voter, self) ? awakeMs : (lastContacts.get(peerName(voter))?.awakeMs ?? 0),
  );
  return times.toSorted((a, b) => b - a)[quorumSize(voters) - 1] as number;
}
