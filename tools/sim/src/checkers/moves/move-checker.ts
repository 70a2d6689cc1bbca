import { type NodeId, partitionKey, type PartitionKey } from "@sordini/base";
import { emptyImage, type Image, partitionOf } from "@sordini/metadata";
import type { LogDirectory, LogId, PartitionLog } from "@sordini/storage";
import { InvariantViolation, type NodeView, type StateChecker } from "../cluster-view.ts";
import { checkReplicaChange, type PartitionStep } from "./replica-changes.ts";
import { removalEpochOf } from "../definitions.ts";

/** Checks each committed change of a partition's replicas (I58) and each deleted log (I59). */
export class MoveChecker implements StateChecker {
  readonly name = "Moves";
  readonly #minInsync: number;
  /** The logs that each open directory had after the previous event. */
  readonly #logs = new WeakMap<LogDirectory, readonly PartitionLog[]>();
  /** The logs that each broker may still have although their replica was removed. */
  readonly #leftOver = new Map<NodeId, Map<PartitionKey, LogId>>();
  /** The brokers whose disk a fault has corrupted. Only they may give up a log as corrupt. */
  readonly #corrupted = new Set<NodeId>();
  /** The newest committed metadata, and the number of entries that it includes. */
  #image = emptyImage;
  #applied = 0;

  constructor({ minInsync }: { readonly minInsync: number }) {
    this.#minInsync = minInsync;
  }

  onDiskCorrupted(nodeId: NodeId): void {
    this.#corrupted.add(nodeId);
  }

  afterEvent({ nodeId, controller, logDirectory }: NodeView): void {
    if (controller !== null && controller.raft.applied > this.#applied) {
      this.#applied = controller.raft.applied;
      this.#checkChanges(controller.image);
      this.#image = controller.image;
    }
    if (logDirectory?.online === true) this.#checkLogs(nodeId, logDirectory);
  }

  /** It skips a partition that has changed several times in one event. */
  #checkChanges(image: Image): void {
    if (image.topics === this.#image.topics) return;
    for (const topic of image.topics.values()) {
      for (const now of topic.partitions.values()) {
        const was = partitionOf(this.#image, now);
        if (was?.partitionEpoch !== now.partitionEpoch - 1) continue;
        const step = { name: `${topic.name}-${now.partition}`, was, now };
        checkReplicaChange(step, this.#minInsync);
        this.#checkReturns(step);
      }
    }
  }

  /** Checks that no replica joins the ISR with the log that it had before it was removed. */
  #checkReturns({ name, was, now }: PartitionStep): void {
    const key = partitionKey(now);
    for (const id of was.replicas.filter((each) => !now.replicas.includes(each))) {
      this.#leftOver.set(id, (this.#leftOver.get(id) ?? new Map()).set(key, now));
    }
    const returned = now.isr.find((id) => this.#leftOver.get(id)?.has(key));
    if (returned === undefined) return;
    const text = `${name}: broker ${returned} is in the ISR with a log from before its removal`;
    throw new InvariantViolation("I59", text);
  }

  #checkLogs(nodeId: NodeId, directory: LogDirectory): void {
    const known = this.#logs.get(directory) ?? [];
    const leftOver = this.#leftOver.get(nodeId);
    for (const [key, id] of leftOver ?? []) {
      if (directory.get(id) === undefined) leftOver?.delete(key);
    }
    if (hasExactly(directory, known)) return;
    this.#logs.set(directory, [...directory.logs()]);
    for (const log of known) {
      if (directory.get(log.id) === log) continue;
      leftOver?.delete(partitionKey(log.id));
      if (this.#corrupted.has(nodeId) && isCorrupt(directory, log)) continue;
      checkDeletion(this.#image, { nodeId, log });
    }
  }
}

/** Compares the logs in order, which is much cheaper than looking each one up by its id. */
function hasExactly(directory: LogDirectory, logs: readonly PartitionLog[]): boolean {
  let count = 0;
  for (const log of directory.logs()) if (log !== logs[count++]) return false;
  return count === logs.length;
}

function isCorrupt(directory: LogDirectory, { id: { topicId, partition } }: PartitionLog): boolean {
  return directory
    .corruptLogs()
    .some(({ id }) => id.topicId === topicId && id.partition === partition);
}

/** A broker may delete a log if its topic is gone, or if the log dates from before a removal. */
function checkDeletion(
  image: Image,
  { nodeId, log }: { readonly nodeId: NodeId; readonly log: PartitionLog },
): void {
  const state = partitionOf(image, log.id);
  if (state === undefined) return;
  const name = `${image.topics.get(state.topicId)?.name}-${state.partition}`;
  const deleted = `broker ${nodeId} deleted its log of ${name}`;
  if (state.isr.includes(nodeId)) {
    throw new InvariantViolation("I59", `${deleted}, but is in the ISR`);
  }
  const { lastEpoch } = log.epochs;
  if (lastEpoch < removalEpochOf(state, nodeId)) return;
  const text = `${deleted}, but no removal was committed after its epoch ${lastEpoch}`;
  throw new InvariantViolation("I59", text);
}
