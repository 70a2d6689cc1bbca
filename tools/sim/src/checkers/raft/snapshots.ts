import type { LogId } from "@sordini/raft";
import { type ClusterView, InvariantViolation, type RaftSend } from "../cluster-view.ts";
import type { CommittedLog } from "./committed-log.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";
import { diskOf, peerName } from "./peer-name.ts";

/**
 * Checks I9: a snapshot holds only committed data, the log starts right after it, the log start
 * never decreases, and a leader never loads a snapshot. This catches a snapshot of uncommitted
 * entries, and a log that is deleted beyond its snapshot (B20).
 */
export class Snapshots implements RaftRule {
  readonly #cluster: ClusterView;
  readonly #committed: CommittedLog;

  constructor(cluster: ClusterView, committed: CommittedLog) {
    this.#cluster = cluster;
    this.#committed = committed;
  }

  check({ name, peer, core, log, term, before }: ControllerObservation): void {
    const { snapshot } = core.log;
    if (log.base !== snapshot.index) {
      const text = `the log of ${name} starts after ${log.base}, but its snapshot ends at`;
      throw new InvariantViolation("I9", `${text} ${snapshot.index}`);
    }
    if (log.base === before?.base) return;
    this.#checkCommitted(name, snapshot);
    const disk = diskOf(this.#cluster, peer);
    if (disk !== undefined && disk.base > this.#committed.end) {
      throw new InvariantViolation("I9", `the disk of ${name} lost uncommitted entries`);
    }
    if (before === null) return;
    if (log.base < before.base) {
      throw new InvariantViolation("I9", `the log start of ${name} went back to ${log.base}`);
    }
    const isStillLeader = before.isLeader && core.role.kind === "leader" && before.term === term;
    if (!isStillLeader || log.base <= before.commit || log.base <= core.deliveredIndex) return;
    throw new InvariantViolation("I9", `leader ${name} loaded a snapshot at ${log.base}`);
  }

  onSend({ from, message }: RaftSend): void {
    if (message.kind === "snapshotChunk") this.#checkCommitted(peerName(from), message.snapshot);
  }

  #checkCommitted(name: string, { index, term }: LogId): void {
    const committed = this.#committed.termOf(index);
    if (committed === term) return;
    const what = committed === undefined ? "that is uncommitted" : `term ${committed} is committed`;
    throw new InvariantViolation("I9", `${name} has a snapshot of ${index}@${term}, but ${what}`);
  }
}
