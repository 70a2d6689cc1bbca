import {
  anonymousPrincipal,
  isFailure,
  type Failure,
  type Millis,
  type NodeId,
  type TopicId,
} from "@sordini/base";
import type { Broker, Caller, TopicDescription } from "@sordini/broker";
import { type AdminCommand, partitionOf, type ReplyTo } from "@sordini/metadata";
import { Chance } from "@sordini/toolkit/chance";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { listenerName } from "../cluster/sim-node.ts";
import { call, type CallResult } from "../network/call.ts";
import type { SimProcess } from "../world/sim-process.ts";

export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** The leader of a partition, according to this client's cached metadata. */
export interface Location {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly leader: NodeId;
  readonly leaderEpoch: number;
}

export const callMs = 1_000;

interface RequestOptions {
  readonly broker: NodeId;
  readonly what: string;
  readonly timeoutMs: Millis;
}

/** Returns a caller that has a descriptive name as its address. */
export function callerNamed(address: string): Caller {
  return { address, listener: listenerName, clientId: "simulated", principal: anonymousPrincipal };
}

/**
 * Calls the broker API directly over the simulated network. It never retries, so each operation in
 * the history is a single attempt and the client cannot cause a duplicate.
 */
export class ClusterClient {
  readonly cluster: SimCluster;
  readonly process: SimProcess;
  readonly chance: Chance;
  /** The principal that submits commands. */
  readonly #principal: string;
  readonly #topics = new Map<string, TopicDescription>();
  /** The highest leader epoch seen for each partition. */
  readonly #epochs = new Map<string, number>();

  constructor(cluster: SimCluster, principal = anonymousPrincipal) {
    this.#principal = principal;
    this.cluster = cluster;
    this.process = cluster.newClient();
    this.chance = new Chance(cluster.world.stream(`client ${this.process.nodeId}`));
  }

  /** Sends a request to one broker. */
  request<T>(
    broker: NodeId,
    what: string,
    handle: (broker: Broker) => Promise<T>,
  ): Promise<CallResult<T>> {
    return this.requestWithTimeout({ broker, what, timeoutMs: callMs }, handle);
  }

  /** Sends a request with a custom timeout. */
  requestWithTimeout<T>(
    { broker, what, timeoutMs }: RequestOptions,
    handle: (broker: Broker) => Promise<T>,
  ): Promise<CallResult<T>> {
    const { network } = this.cluster;
    const server = () => this.cluster.brokerAt(broker);
    const { process: from } = this;
    return call({
      network,
      from,
      to: broker,
      listenerRole: "broker",
      what,
      timeoutMs,
      server,
      handle,
    });
  }

  /** Sends a command to a random broker, which forwards it to the controller. */
  submit<C extends AdminCommand>(
    command: C,
    timeoutMs: Millis,
  ): Promise<CallResult<ReplyTo<C> | Failure>> {
    const broker = this.chance.pick(this.cluster.brokerIds);
    const caller = { ...callerNamed(`client ${this.process.nodeId}`), principal: this.#principal };
    const context = { caller, timeoutMs };
    // The types cannot express that the method for `command.kind` takes this very command.
    return this.request(
      broker,
      command.kind,
      ({ api }) =>
        api[command.kind as "createTopics"](command as never, context) as Promise<
          ReplyTo<C> | Failure
        >,
    );
  }

  /** Returns the cached leader, or null if `refreshMetadata` must be called first. */
  locate({ topic, partition }: PartitionName): Location | null {
    const description = this.#topics.get(topic);
    const found = description?.partitions[partition];
    if (description === undefined || found === undefined || found.leader < 0) return null;
    const { leader, leaderEpoch } = found;
    return { topicId: description.topicId, partition, leader, leaderEpoch };
  }

  /**
   * Like `locate`, but never returns an earlier leader epoch than before, as in the SDK (KIP-320).
   * A deposed leader may lack records and batches that were acknowledged since.
   */
  locateMonotonic(name: PartitionName): Location | null {
    const location = this.locate(name);
    if (location === null) return null;
    const key = `${location.topicId}-${location.partition}`;
    if (location.leaderEpoch < (this.#epochs.get(key) ?? 0)) {
      this.invalidateMetadata(name.topic);
      return null;
    }
    this.#epochs.set(key, location.leaderEpoch);
    return location;
  }

  /**
   * Returns true if a later leader epoch has been committed. `locateMonotonic` cannot detect every
   * such case, because responses carry no epoch. If a re-elected leader responds to a request from
   * its earlier epoch, the client still takes the leader between those two epochs for the newest
   * one.
   */
  isReplaced({ topicId, partition, leaderEpoch }: Location): boolean {
    const state = partitionOf(this.cluster.image, { topicId, partition });
    return state === undefined || state.leaderEpoch > leaderEpoch;
  }

  /** Fetches the topic's metadata from a random broker. Returns false if that fails. */
  async refreshMetadata(topic: string): Promise<boolean> {
    const broker = this.chance.pick(this.cluster.brokerIds);
    const result = await this.request(broker, "metadata", async ({ metadata }) =>
      metadata.topic(topic),
    );
    if (result.outcome !== "responded" || isFailure<TopicDescription>(result.reply)) return false;
    this.#topics.set(topic, result.reply);
    return true;
  }

  invalidateMetadata(topic: string): void {
    this.#topics.delete(topic);
  }
}
