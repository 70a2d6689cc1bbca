import { formatEndpoint, type Millis, type NodeId, type Uuid } from "@sordini/base";
import type { Backlog, BacklogQuery, GroupReport } from "@sordini/broker";
import {
  callUnary,
  isStatusError,
  type Method,
  metricsPeerService,
  type ReceivedResponseOf,
  type RequestOf,
  toCallError,
} from "../rpc/index.ts";
import { Channels, type ChannelsOptions, type NodeAddress } from "./channels.ts";

export interface MetricsPeersOptions extends ChannelsOptions {
  /** The identity with which this broker calls the others. */
  readonly sender: { readonly clusterId: Uuid; readonly brokerId: NodeId };
  /** How long a call may take, in addition to the time that it allows for reading logs. */
  readonly timeoutMs: Millis;
}

/**
 * Calls MetricsPeerService on other brokers, over connections that carry nothing else. A call
 * resolves to null if the broker is unreachable, too slow, or too old to have the service.
 */
export class MetricsPeers {
  readonly #options: MetricsPeersOptions;
  readonly #channels: Channels;
  /** The latest address of each broker. A restart can change its port. */
  readonly #addresses = new Map<NodeId, NodeAddress>();

  constructor(options: MetricsPeersOptions) {
    this.#options = options;
    this.#channels = new Channels("broker", options);
  }

  async reportGroups(target: NodeAddress): Promise<GroupReport | null> {
    const method = metricsPeerService.reportGroups;
    const response = await this.#call(target, { method, request: this.#options.sender, waitMs: 0 });
    if (response === null) return null;
    const groups = response.groups.map(({ groupId, memberCount, lastCommitAgeMs, topics }) => ({
      groupId,
      memberCount,
      lastCommitAgeMs: lastCommitAgeMs < 0 ? null : lastCommitAgeMs,
      topics,
    }));
    return { groups, queues: response.queues, omittedCount: response.omittedCount };
  }

  /** See `BrokerStatistics.describeBacklogs`. */
  async describeBacklogs(
    target: NodeAddress,
    queries: readonly BacklogQuery[],
    searchMs: Millis,
  ): Promise<readonly (Backlog | null)[] | null> {
    const method = metricsPeerService.reportBacklogs;
    const request = { ...this.#options.sender, queries: [...queries], searchMs };
    const response = await this.#call(target, { method, request, waitMs: searchMs });
    if (response === null) return null;
    return response.backlogs.map(({ isKnown, logStart, highWatermark, ageMs }) =>
      isKnown ? { logStart, highWatermark, ageMs: ageMs < 0 ? null : ageMs } : null,
    );
  }

  /** Closes all connections. A later call opens a new one. */
  disconnect(): void {
    this.#channels.close();
    this.#addresses.clear();
  }

  async #call<M extends Method>(
    target: NodeAddress,
    { method, request, waitMs }: { method: M; request: RequestOf<M>; waitMs: Millis },
  ): Promise<ReceivedResponseOf<M> | null> {
    const { timeoutMs, log } = this.#options;
    const previous = this.#addresses.get(target.nodeId) ?? target;
    if (formatEndpoint(previous) !== formatEndpoint(target)) this.#channels.forget(previous);
    this.#addresses.set(target.nodeId, target);
    try {
      const options = { deadline: Date.now() + waitMs + timeoutMs };
      return await callUnary(this.#channels.to(target), { method, request, options });
    } catch (error) {
      if (!isStatusError(error)) throw error;
      // Otherwise the channel would keep reconnecting to a broker that may never return.
      this.#channels.forget(target);
      const { message: reason } = toCallError(error);
      log?.debug("Cannot collect metrics from another broker", { broker: target.nodeId, reason });
      return null;
    }
  }
}
