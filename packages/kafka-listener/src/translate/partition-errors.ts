import { type ErrorName, errorCode, type NodeId } from "@sordini/base";
import type { Caller, CurrentLeader, ListenerSupport, PartitionFailure } from "@sordini/broker";
import { brokersOn } from "./brokers.ts";

const noLeader: CurrentLeader = { leaderId: -1, leaderEpoch: -1 };

/** Maps each error that clients do not expect from an API version to the error to send instead. */
export type Substitutes = Readonly<Partial<Record<ErrorName, ErrorName>>>;

/** The substitute for requests that name topics by name, if the topic was deleted meanwhile. */
export const byName: Substitutes = { UNKNOWN_TOPIC_ID: "UNKNOWN_TOPIC_OR_PARTITION" };

/** Translates the partition errors of one response, and collects the leaders that they name. */
export class PartitionErrors {
  readonly #substitutes: Substitutes;
  readonly #leaders = new Set<NodeId>();

  constructor(substitutes: Substitutes) {
    this.#substitutes = substitutes;
  }

  /** Returns the error code of a partition, and its current leader (KIP-951). */
  fields({ error, currentLeader: knownLeader = noLeader }: PartitionFailure): {
    readonly errorCode: number;
    readonly currentLeader: CurrentLeader;
  } {
    // UNKNOWN_LEADER_EPOCH gets no hint, since the client's metadata is newer than this broker's.
    const currentLeader = error === "UNKNOWN_LEADER_EPOCH" ? noLeader : knownLeader;
    if (currentLeader !== noLeader) this.#leaders.add(currentLeader.leaderId);
    return { errorCode: errorCode(this.#substitutes[error] ?? error), currentLeader };
  }

  /** Returns the endpoints of the collected leaders on the caller's listener. */
  nodeEndpoints({ broker, caller }: { readonly broker: ListenerSupport; readonly caller: Caller }) {
    if (this.#leaders.size === 0) return [];
    return brokersOn(broker, caller.listener).filter(({ nodeId }) => this.#leaders.has(nodeId));
  }
}
