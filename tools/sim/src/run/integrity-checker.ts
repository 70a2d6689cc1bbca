import { type NodeId, partitionKey } from "@sordini/base";
import { partitionOf, type PartitionState, partitionsOf, topicsOf } from "@sordini/metadata";
import type { LogDirectory } from "@sordini/storage";
import { InvariantViolation, type NodeView, type StateChecker } from "../checkers/cluster-view.ts";
import { type CorruptRange, inspectSegments } from "../checkers/segment-files.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";

/** A replica that a move removed while the remaining ones had corrupt batches. */
interface Removal {
  readonly nodeId: NodeId;
  readonly directory: LogDirectory;
  state: PartitionState;
  problems: readonly string[];
}

/**
 * Checks that a removed replica is kept until the remaining ones are repaired (I78). It also checks
 * that no broker finds corruption before a fault has caused some (I13), since a repair would
 * otherwise hide a bug that loses written bytes.
 */
export class IntegrityChecker implements StateChecker {
  readonly name = "Integrity";
  readonly #cluster: () => SimCluster;
  readonly #corrupted = new Set<NodeId>();
  readonly #repairCounts = new Map<NodeId, number>();
  readonly #removals = new Set<Removal>();
  /** The metadata after the previous event, or null until a disk has been corrupted. */
  #image: SimCluster["image"] | null = null;

  constructor(cluster: () => SimCluster) {
    this.#cluster = cluster;
  }

  onDiskCorrupted(nodeId: NodeId): void {
    this.#corrupted.add(nodeId);
    this.#image ??= this.#cluster().image;
  }

  afterEvent({ nodeId, broker }: NodeView): void {
    if ((broker?.statistics.scrubCounts.corruptRanges ?? 0) > 0 && !this.#corrupted.has(nodeId)) {
      throw new InvariantViolation("I13", `broker ${nodeId} has a corrupt range on an intact disk`);
    }
    const { image, counts } = this.#cluster();
    if (this.#image === null) {
      if (counts.of("A read has met a corrupt batch") === 0) return;
      throw new InvariantViolation("I13", "a log is corrupt, although no disk was corrupted");
    }
    if (image.topics !== this.#image.topics) {
      for (const state of topicsOf(image).flatMap((topic) => partitionsOf(topic))) {
        const before = partitionOf(this.#image, state) ?? state;
        for (const id of before.replicas.filter((each) => !state.replicas.includes(each))) {
          if (this.#isStillRemoving(id, before)) this.#resumeRemoval(id, state);
          else this.#noteRemoval(id, state);
        }
      }
    }
    this.#image = image;
    this.#forgetRepaired(nodeId, broker?.statistics.scrubCounts.repairedRanges ?? 0);
    for (const removal of this.#removals) this.#check(removal);
  }

  /** A fault may hit a repaired batch again, after its replica has rightly been found intact. */
  #forgetRepaired(nodeId: NodeId, repairCount: number): void {
    const hasRepaired = repairCount > (this.#repairCounts.get(nodeId) ?? 0);
    this.#repairCounts.set(nodeId, repairCount);
    for (const removal of hasRepaired ? this.#removals : []) {
      const remaining = this.#problemsOf(removal.state);
      removal.problems = removal.problems.filter((each) => remaining.includes(each));
    }
  }

  /**
   * Returns true if a reassignment has added the broker again while it was still removing its
   * previous replica, so that it has not opened a log for the new one yet.
   */
  #isStillRemoving(nodeId: NodeId, state: PartitionState): boolean {
    if (state.removals?.some(({ brokerId }) => brokerId === nodeId) !== true) return false;
    return this.#cluster().replicaAt(nodeId, state)?.log === null;
  }

  /**
   * Goes on checking a removal after a move back was cancelled. The broker does not verify the
   * other replicas again, so only the corrupt batches that preceded the removal must stop it.
   */
  #resumeRemoval(nodeId: NodeId, state: PartitionState): void {
    for (const removal of this.#removals) {
      const isSamePartition = partitionKey(removal.state) === partitionKey(state);
      if (removal.nodeId === nodeId && isSamePartition) removal.state = state;
    }
  }

  #noteRemoval(nodeId: NodeId, state: PartitionState): void {
    const directory = this.#cluster().node(nodeId).logDirectory;
    const log = directory?.get(state);
    if (directory === null || log === undefined || log.logStart === log.logEnd) return;
    // A slow disk may still be deleting the log for an earlier removal, which has its own check.
    const isClosing = !log.online && directory.online && directory.corruptLogs().length === 0;
    if (isClosing) return;
    const problems = this.#problemsOf(state);
    if (problems.length > 0) this.#removals.add({ nodeId, directory, state, problems });
  }

  #check(removal: Removal): void {
    const { nodeId, directory, state, problems } = removal;
    if (directory.online && directory.get(state) !== undefined) return;
    this.#removals.delete(removal);
    // After a later change, the broker may rightly have asked other replicas.
    const now = partitionOf(this.#cluster().image, state);
    if (!directory.online || now?.partitionEpoch !== state.partitionEpoch) return;
    if (this.#corrupted.has(nodeId) && directory.corruptLogs().length > 0) return;
    const problem = this.#problemsOf(state).find((each) => problems.includes(each));
    if (problem === undefined) return;
    throw new InvariantViolation("I78", `broker ${nodeId} deleted its log, although ${problem}`);
  }

  #problemsOf(state: PartitionState): string[] {
    return state.isr.flatMap((nodeId) => {
      const { disk, logDirectory } = this.#cluster().node(nodeId);
      const log = logDirectory?.get(state);
      if (log === undefined) return [];
      const { batches, corruptRanges } = inspectSegments(disk.files, log);
      // After a repair has swapped in a new segment, a slow disk may still be deleting the old one.
      const isReplaced = ({ path, from }: CorruptRange) =>
        batches.some((batch) => batch.baseOffset === from && batch.path !== path) &&
        log.integrity.corruptRanges.every((known) => known.path !== path);
      // The same holds for a segment before the log start, whose records need no repair.
      const ranges = corruptRanges.filter((range) => range.to > log.logStart && !isReplaced(range));
      return ranges.map(({ problem }) => `on broker ${nodeId}, ${problem}`);
    });
  }
}
