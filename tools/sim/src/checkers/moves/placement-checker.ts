import type { NodeId } from "@sordini/base";
import { brokersOf, emptyImage, type Image, partitionOf } from "@sordini/metadata";
import { InvariantViolation, type NodeView, type StateChecker } from "../cluster-view.ts";

/** The simulated Kafka client creates these topics with manual replica assignments. */
const manuallyAssigned = /^kafka-/;

type HostOf = (brokerId: NodeId) => string | undefined;

/**
 * Checks that each new partition spans as many hosts as it can (I71). It takes the hosts from the
 * simulation's shape and not from the metadata, so it also notices a host id that was dropped from
 * a registration.
 */
export class PlacementChecker implements StateChecker {
  readonly name = "Placement";
  readonly #hostOf: HostOf;
  /** The newest committed metadata, and the number of entries that it includes. */
  #image = emptyImage;
  #applied = 0;

  constructor(hostOf: HostOf) {
    this.#hostOf = hostOf;
  }

  afterEvent({ controller }: NodeView): void {
    if (controller === null || controller.raft.applied <= this.#applied) return;
    this.#applied = controller.raft.applied;
    if (controller.image.topics !== this.#image.topics) this.#checkNewPartitions(controller.image);
    this.#image = controller.image;
  }

  #checkNewPartitions(image: Image): void {
    // One event can commit several entries, so a broker must qualify both before and after it.
    const before = targetsIn(this.#image);
    const hostCount = this.#countHosts(targetsIn(image).filter((id) => before.includes(id)));
    for (const { name, partitions } of image.topics.values()) {
      if (manuallyAssigned.test(name)) continue;
      for (const state of partitions.values()) {
        const { partition, replicas, partitionEpoch } = state;
        if (partitionEpoch > 0 || partitionOf(this.#image, state) !== undefined) continue;
        const spanned = this.#countHosts(replicas);
        if (spanned >= Math.min(hostCount, replicas.length)) continue;
        const placed = `${name}-${partition} was placed on brokers ${replicas.join()}`;
        throw new InvariantViolation("I71", `${placed}, on ${spanned} of ${hostCount} hosts`);
      }
    }
  }

  #countHosts(brokerIds: readonly NodeId[]): number {
    return new Set(brokerIds.map((id) => this.#hostOf(id))).size;
  }
}

/** Returns the brokers that may receive replicas, whether or not they are running. */
function targetsIn(image: Image): NodeId[] {
  return brokersOf(image).flatMap(({ brokerId, mode }) => (mode === "draining" ? [] : brokerId));
}
