import { assert, type NodeId, type Rng, shuffled } from "@sordini/base";
import { cheapest, type Costs } from "./cheapest.ts";
import { type HostedBroker, hostOf } from "./hosts.ts";

// Replica placement. For each replica, the brokers are ranked by a list of criteria in order of
// priority, and ties are broken at random. Kafka instead assigns racks and brokers round-robin,
// which is equally balanced if all racks have the same size, and less balanced otherwise.

export interface PlacementBroker extends HostedBroker {
  readonly rack: string | null;
  /** True if the broker can lead and join an ISR now. Other brokers are only a last resort. */
  readonly live: boolean;
}

export interface PlacementRequest {
  readonly partitions: number;
  /** It must not exceed the number of brokers, and at least one broker must be live. */
  readonly replicationFactor: number;
  readonly rng: Rng;
}

/**
 * Returns the replicas of each partition, with the leader first. The replicas of a partition are on
 * different brokers and, as far as possible, on different hosts and in different racks. Leaders and
 * replicas are balanced within this request. The result is deterministic for a given seed.
 */
export function placeReplicas(
  brokers: readonly PlacementBroker[],
  { partitions, replicationFactor, rng }: PlacementRequest,
): readonly (readonly NodeId[])[] {
  assert(replicationFactor <= brokers.length, "more replicas than brokers");
  assert(
    brokers.some((broker) => broker.live),
    "no live broker to lead",
  );
  const load = new Load();
  return Array.from({ length: partitions }, () => {
    const chosen: PlacementBroker[] = [];
    const candidates = shuffled(rng, brokers);
    while (chosen.length < replicationFactor) {
      const costs = chosen.length === 0 ? leaderCosts(load) : followerCosts(load, chosen);
      const left = candidates.filter((broker) => !chosen.includes(broker));
      chosen.push(cheapest(left, costs) as PlacementBroker);
    }
    load.add(chosen);
    return chosen.map((broker) => broker.brokerId);
  });
}

/** The replicas of an existing partition. */
export interface ReplicaSet {
  readonly replicas: readonly NodeId[];
  readonly isr: readonly NodeId[];
  readonly leader: NodeId;
}

/** Changes the number of replicas of existing partitions, and keeps the brokers evenly loaded. */
export class ReplicaResizer {
  readonly #brokers: ReadonlyMap<NodeId, PlacementBroker>;
  readonly #replicaCounts = new Map<NodeId, number>();

  /** `brokers` are those that may receive new replicas. */
  constructor(
    brokers: readonly PlacementBroker[],
    { replicaCountOf }: { readonly replicaCountOf: (brokerId: NodeId) => number },
  ) {
    this.#brokers = new Map(brokers.map((broker) => [broker.brokerId, broker]));
    for (const { brokerId } of brokers) this.#replicaCounts.set(brokerId, replicaCountOf(brokerId));
  }

  /**
   * Returns the new replicas, in which the remaining ones keep their order. To grow, it uses the
   * criteria of `placeReplicas`. To shrink, it keeps the leader, then in-sync replicas, then
   * different hosts and racks, then the brokers with the fewest replicas. Enough brokers must
   * exist.
   */
  resize(current: ReplicaSet, replicationFactor: number): readonly NodeId[] {
    const { replicas, isr, leader } = current;
    const held = replicas.map(
      (brokerId) => this.#brokers.get(brokerId) ?? { brokerId, rack: null, live: false },
    );
    if (replicationFactor >= replicas.length) {
      const chosen = [...held];
      while (chosen.length < replicationFactor) {
        const left = [...this.#brokers.values()].filter((broker) => !chosen.includes(broker));
        const added = this.#choose(left, (broker) => spreadCosts(broker, chosen));
        this.#addLoad(added, 1);
        chosen.push(added);
      }
      return chosen.map(({ brokerId }) => brokerId);
    }
    const rank = ({ brokerId, live }: PlacementBroker): number => {
      if (brokerId === leader) return 0;
      if (isr.includes(brokerId)) return live ? 1 : 2;
      return live ? 3 : 4;
    };
    const kept: PlacementBroker[] = [];
    while (kept.length < replicationFactor) {
      const left = held.filter((broker) => !kept.includes(broker));
      kept.push(this.#choose(left, (broker) => [rank(broker), ...spreadCosts(broker, kept)]));
    }
    for (const broker of held) if (!kept.includes(broker)) this.#addLoad(broker, -1);
    return held.filter((broker) => kept.includes(broker)).map(({ brokerId }) => brokerId);
  }

  /**
   * Returns the candidate with the lowest costs. In a tie, the one with the fewest replicas wins.
   */
  #choose(candidates: readonly PlacementBroker[], costsOf: CostsOf): PlacementBroker {
    return cheapest(candidates, (broker) => [
      ...costsOf(broker),
      this.#replicaCounts.get(broker.brokerId) ?? 0,
    ]) as PlacementBroker;
  }

  #addLoad({ brokerId }: PlacementBroker, change: number): void {
    this.#replicaCounts.set(brokerId, (this.#replicaCounts.get(brokerId) ?? 0) + change);
  }
}

/** The number of replicas and leaders that each broker has received in this request. */
class Load {
  readonly #leaders = new Map<NodeId, number>();
  readonly #replicas = new Map<NodeId, number>();

  leadersOn({ brokerId }: PlacementBroker): number {
    return this.#leaders.get(brokerId) ?? 0;
  }

  replicasOn({ brokerId }: PlacementBroker): number {
    return this.#replicas.get(brokerId) ?? 0;
  }

  add(chosen: readonly PlacementBroker[]): void {
    const leader = chosen[0] as PlacementBroker;
    this.#leaders.set(leader.brokerId, this.leadersOn(leader) + 1);
    for (const broker of chosen) {
      this.#replicas.set(broker.brokerId, this.replicasOn(broker) + 1);
    }
  }
}

type CostsOf = (broker: PlacementBroker) => Costs;

function leaderCosts(load: Load): CostsOf {
  return (broker) => [broker.live ? 0 : 1, load.leadersOn(broker), load.replicasOn(broker)];
}

function followerCosts(load: Load, chosen: readonly PlacementBroker[]): CostsOf {
  return (broker) => {
    const costs = spreadCosts(broker, chosen);
    costs.push(load.replicasOn(broker));
    return costs;
  };
}

/**
 * Returns the costs of adding `broker` to the `chosen` replicas of a partition. A host without a
 * replica is preferred even while it is down. Otherwise, topics that are created while one machine
 * restarts would get two replicas on another machine.
 */
function spreadCosts(broker: PlacementBroker, chosen: readonly PlacementBroker[]): number[] {
  let onHost = 0;
  let inRack = 0;
  for (const other of chosen) {
    if (hostOf(other) === hostOf(broker)) onHost += 1;
    if (other.rack === broker.rack) inRack += 1;
  }
  return [onHost, broker.live ? 0 : 1, inRack];
}
