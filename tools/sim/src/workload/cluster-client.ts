import { isFailure, type Failure, type Millis, type NodeId, type TopicId } from "@sordini/base";
import {
  anonymousPrincipal,
  type Broker,
  type Caller,
  type TopicDescription,
} from "@sordini/broker";
import { type Command, partitionOf, type ReplyTo } from "@sordini/metadata";
import { Chance } from "../chance.ts";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { listenerName } from "../cluster/sim-node.ts";
import { call, type CallResult } from "../network/call.ts";
import type { SimProcess } from "../world/sim-process.ts";

export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** Where a partition is, as far as this client knows. */
export interface Location {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leader: NodeId;
  readonly leaderEpoch: number;
}

export const callMs = 1_000;

interface Asked {
  readonly broker: NodeId;
  readonly what: string;
  readonly timeoutMs: Millis;
}

/** A caller as the core knows it, with a name in place of an address. */
export function callerNamed(address: string): Caller {
  return { address, listener: listenerName, clientId: "simulated", principal: anonymousPrincipal };
}

/**
 * Speaks to the brokers' own interface, over the simulated network, without any retry: so that a
 * history of it has one attempt an operation, and a duplicate is never the client's doing.
 */
export class ClusterClient {
  readonly cluster: SimCluster;
  readonly process: SimProcess;
  readonly chance: Chance;
  readonly #topics = new Map<string, TopicDescription>();
  /** The newest leader epochs that it heard of. */
  readonly #epochs = new Map<string, number>();

  constructor(cluster: SimCluster) {
    this.cluster = cluster;
    this.process = cluster.newClient();
    this.chance = new Chance(cluster.world.stream(`client ${this.process.nodeId}`));
  }

  /** A request to one broker. */
  ask<T>(
    broker: NodeId,
    what: string,
    ask: (broker: Broker) => Promise<T>,
  ): Promise<CallResult<T>> {
    return this.wait({ broker, what, timeoutMs: callMs }, ask);
  }

  /** The same with another patience. */
  wait<T>(
    { broker, what, timeoutMs }: Asked,
    ask: (broker: Broker) => Promise<T>,
  ): Promise<CallResult<T>> {
    const { network } = this.cluster;
    const server = () => this.cluster.brokerAt(broker);
    const { process: from } = this;
    return call({
      network,
      from,
      to: broker,
      door: "broker",
      what,
      timeoutMs,
      server,
      ask,
    });
  }

  /** Hands a command to whichever broker, which forwards it. */
  submit<C extends Command>(
    command: C,
    timeoutMs: Millis,
  ): Promise<CallResult<ReplyTo<C> | Failure>> {
    const broker = this.chance.pick(this.cluster.brokerIds);
    return this.ask(broker, command.kind, (asked) =>
      asked.submit(command, { caller: callerNamed(`client ${this.process.nodeId}`), timeoutMs }),
    );
  }

  /** Where the partition is, from what was learnt; null: not known, `learn` first. */
  locate({ topic, partition }: PartitionName): Location | null {
    const description = this.#topics.get(topic);
    const found = description?.partitions[partition];
    if (description === undefined || found === undefined || found.leader < 0) return null;
    const { leader, leaderEpoch } = found;
    return { topicId: description.topicId, partition, leader, leaderEpoch };
  }

  /**
   * The same for who goes on with what it knows of a partition. Like the SDK it never goes back to
   * an earlier leader epoch (KIP-320): a leader that does not know yet that it was replaced may end
   * below what was committed since, and know nothing of batches that were acknowledged (seeds 230
   * and 3705).
   */
  locateOnward(name: PartitionName): Location | null {
    const location = this.locate(name);
    if (location === null) return null;
    const key = `${location.topicId}-${location.partition}`;
    if (location.leaderEpoch < (this.#epochs.get(key) ?? 0)) {
      this.forget(name.topic);
      return null;
    }
    this.#epochs.set(key, location.leaderEpoch);
    return location;
  }

  /**
   * Whether another leader came after this one, who may not know it yet. `locateOnward` does not
   * tell: who is elected again answers what it was asked in an earlier epoch, and the answer names
   * none. Then the leader between them seems to be a new one (seed 4815).
   */
  isReplaced({ topicId, partition, leaderEpoch }: Location): boolean {
    const state = partitionOf(this.cluster.image, { topicId, partition });
    return state === undefined || state.leaderEpoch > leaderEpoch;
  }

  /** Asks a broker about the topic. False: it could not say. */
  async learn(topic: string): Promise<boolean> {
    const broker = this.chance.pick(this.cluster.brokerIds);
    const result = await this.ask(broker, "metadata", async ({ metadata }) =>
      metadata.topic(topic),
    );
    if (result.outcome !== "answered" || isFailure<TopicDescription>(result.reply)) return false;
    this.#topics.set(topic, result.reply);
    return true;
  }

  forget(topic: string): void {
    this.#topics.delete(topic);
  }
}
