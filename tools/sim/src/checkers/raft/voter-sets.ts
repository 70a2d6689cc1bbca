import type { Index, Voter, VotersAt } from "@sordini/raft";
import { InvariantViolation } from "../cluster-view.ts";
import type { CommittedLog } from "./committed-log.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";
import { peerName } from "./peer-name.ts";

/**
 * Checks I10. The voter set changes by one member at a time, and only after the previous change and
 * an entry of the leader's own term are committed. The effective set is the last one in the log, so
 * a truncation rolls it back. This catches disjoint majorities (B2), a set that outlives its entry
 * (B13), and a rollback of only one of two changes (B14).
 */
export class VoterSets implements RaftRule {
  readonly #committed: CommittedLog;
  /** The indexes of the `voters` entries in each controller's log. */
  readonly #indexes = new Map<string, Index[]>();

  constructor(committed: CommittedLog) {
    this.#committed = committed;
  }

  check(observation: ControllerObservation): void {
    const { name, core, before, change } = observation;
    const isUnchanged = change.truncatedFrom === null && change.added.length === 0;
    if (before !== null && isUnchanged && before.base === observation.log.base) return;
    const { entries } = core.log.voters;
    this.#checkMatchesLog(observation);
    const open = entries.filter(({ index }) => index > this.#committed.end);
    if (open.length > 1) {
      const at = open.map(({ index }) => index).join(" and ");
      throw new InvariantViolation("I10", `${name} has uncommitted voter sets at ${at}`);
    }
    for (const [i, next] of entries.entries()) {
      const previous = entries[i - 1];
      if (previous !== undefined) checkSingleChange(name, previous, next);
    }
    const { role } = core;
    if (role.kind !== "leader" || role.ready) return;
    const newest = entries.at(-1) as VotersAt;
    if (newest.index <= role.termStart) return;
    const text = `leader ${name} changes the voters at ${newest.index} before its own term's entry`;
    throw new InvariantViolation("I10", `${text} is committed`);
  }

  #checkMatchesLog({ name, core, log, before, change }: ControllerObservation): void {
    const known = before === null ? [] : (this.#indexes.get(name) ?? []);
    const kept = known.filter(
      (index) =>
        index > log.base && (change.truncatedFrom === null || index < change.truncatedFrom),
    );
    const added = change.added.filter(({ body }) => body.kind === "voters");
    const indexes = [...kept, ...added.map(({ index }) => index)];
    this.#indexes.set(name, indexes);
    const tracked = core.log.voters.entries.filter(({ index }) => index > log.base);
    if (tracked.map(({ index }) => index).join() === indexes.join()) return;
    const [has, tracks] = [indexes, tracked.map(({ index }) => index)].map(
      (list) => list.join(", ") || "none",
    );
    const text = `${name} tracks voter sets at ${tracks}, but its log has them at ${has}`;
    throw new InvariantViolation("I10", text);
  }
}

/** Skips the configured set, which has no directory ids and is replaced as a whole (I14). */
function checkSingleChange(name: string, previous: VotersAt, next: VotersAt): void {
  if (previous.voters.some(({ directoryId }) => directoryId === null)) return;
  const left = previous.voters.filter((voter) => !includesVoter(next.voters, voter));
  const joined = next.voters.filter((voter) => !includesVoter(previous.voters, voter));
  if (left.length + joined.length <= 1) return;
  const text = `at ${name}, ${textOf(previous.voters)} became ${textOf(next.voters)} in one step`;
  throw new InvariantViolation("I10", text);
}

function includesVoter(voters: readonly Voter[], { nodeId, directoryId }: Voter): boolean {
  return voters.some((voter) => voter.nodeId === nodeId && voter.directoryId === directoryId);
}

function textOf(voters: readonly Voter[]): string {
  return `{${voters.map(peerName).join(", ")}}`;
}
