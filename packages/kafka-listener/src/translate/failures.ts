import { type ErrorName, errorCode, type Failure, type NodeId } from "@sordini/base";
import type { BrokerApi, Caller, PartitionFailure } from "@sordini/broker";
import { placesOn } from "./places.ts";

/** Who leads a partition now (KIP-951), as answers of all versions that have room for it say it. */
interface LeaderHint {
  readonly leaderId: NodeId;
  readonly leaderEpoch: number;
}

const noLeader: LeaderHint = { leaderId: -1, leaderEpoch: -1 };

export interface FailuresOptions {
  readonly broker: Pick<BrokerApi, "metadata">;
  readonly caller: Pick<Caller, "listener">;
  /** Errors that clients do not expect of this API, or of this version, and what they are told. */
  readonly instead?: Readonly<Partial<Record<ErrorName, ErrorName>>>;
}

/** The failures of one answer's partitions; it collects where the leaders are that they name. */
export class Failures {
  readonly #options: FailuresOptions;
  readonly #leaders = new Set<NodeId>();

  constructor(options: FailuresOptions) {
    this.#options = options;
  }

  /** The fields by which a partition's result says what went wrong. */
  fields({ error, currentLeader: knownLeader = noLeader }: PartitionFailure): {
    readonly errorCode: number;
    readonly currentLeader: LeaderHint;
  } {
    // With this error the client's metadata is newer than this broker's.
    const currentLeader = error === "UNKNOWN_LEADER_EPOCH" ? noLeader : knownLeader;
    if (currentLeader !== noLeader) this.#leaders.add(currentLeader.leaderId);
    return { errorCode: errorCode(this.#options.instead?.[error] ?? error), currentLeader };
  }

  /** The places of all leaders that were named, on the listener of whoever asks. */
  get nodeEndpoints() {
    if (this.#leaders.size === 0) return [];
    const { broker, caller } = this.#options;
    return placesOn(broker, caller.listener).filter(({ nodeId }) => this.#leaders.has(nodeId));
  }
}

/** What a client that asked by name is told of a topic whose id is no more. */
export const byName = { UNKNOWN_TOPIC_ID: "UNKNOWN_TOPIC_OR_PARTITION" } as const;

/**
 * Resolves a topic of a request, whose version has either names or ids. The field that the version
 * lacks is empty; for the id that may also be `zeroUuid`.
 */
export function topicIdOf(
  { metadata }: Pick<BrokerApi, "metadata">,
  { name, topicId }: { readonly name: string; readonly topicId: string },
): string | Failure {
  if (name === "" && topicId !== "") return topicId;
  const topic = metadata.topicState(name);
  return "error" in topic ? topic : topic.topicId;
}
