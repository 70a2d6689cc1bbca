import {
  type Clock,
  type ControllerAddress,
  distinctEndpoints,
  type Endpoint,
  formatEndpoint,
  isSameEndpoint,
  type LogSink,
  type Millis,
} from "@sordini/base";
import { isSame, type Peer, peerKey, type Voter } from "@sordini/raft";
import { advertisedEndpointsMax, endpointFallbackMs } from "../limits.ts";

export interface AddressBookOptions {
  /** `controller.quorum.voters`. */
  readonly configured: readonly ControllerAddress[];
  /** Returns the effective voter set. */
  readonly voters: () => readonly Voter[];
  /** An endpoint from which no message has come for this long can be replaced by another. */
  readonly silenceMs: Millis;
  readonly clock: Clock;
  readonly log: LogSink;
}

interface Advertisement {
  readonly peer: Peer;
  readonly endpoint: Endpoint;
  /** When a connection to the endpoint last failed. */
  failedAtMs: Millis;
  /** When a message last came with the endpoint. */
  receivedAtMs: Millis;
  /** Whether a second process with the same identity has been logged. */
  hasLoggedDuplicate: boolean;
}

/**
 * Knows where the other controllers listen (docs/adr/0031). There are three sources: what a
 * controller advertises on its connection to this one, the voter set in the Raft log, and the
 * settings. An advertisement belongs to a node id and a directory id, so a sender that does not
 * know a voter's directory cannot redirect that voter's messages.
 */
export class AddressBook {
  readonly #options: AddressBookOptions;
  readonly #advertisements = new Map<string, Advertisement>();

  constructor(options: AddressBookOptions) {
    this.#options = options;
  }

  /**
   * Records the endpoint that came with a message. It is noted for every message, not once per
   * connection, so that a late message of an old process cannot leave a stale endpoint.
   *
   * Returns false, and the message must be dropped, while that controller is still running at
   * another endpoint. The sender then has a copy of its disk, and the acknowledgements of two logs
   * must not count as those of one voter.
   */
  noteAdvertised(peer: Peer, endpoint: Endpoint): boolean {
    const { clock, silenceMs } = this.#options;
    const nowMs = clock.monotonicMs();
    const known = this.#advertisements.get(peerKey(peer));
    if (known !== undefined) {
      if (isSameEndpoint(this.advertisedBy(peer), endpoint)) {
        known.receivedAtMs = nowMs;
        return true;
      }
      if (known.failedAtMs < known.receivedAtMs && nowMs - known.receivedAtMs < silenceMs) {
        this.#logDuplicate(known, endpoint);
        return false;
      }
    }
    this.#advertisements.set(peerKey(peer), {
      peer,
      endpoint,
      failedAtMs: -Infinity,
      receivedAtMs: nowMs,
      hasLoggedDuplicate: false,
    });
    if (this.#advertisements.size > advertisedEndpointsMax) {
      // A controller that is still running advertises again with its next message.
      const [oldest] = this.#advertisements.keys();
      this.#advertisements.delete(oldest as string);
    }
    return true;
  }

  #logDuplicate(known: Advertisement, other: Endpoint): void {
    if (known.hasLoggedDuplicate) return;
    known.hasLoggedDuplicate = true;
    this.#options.log.warn("Ignoring a second process with the identity of a running controller", {
      controller: known.peer.nodeId,
      running: formatEndpoint(known.endpoint),
      ignored: formatEndpoint(other),
    });
  }

  /** If the address is an advertised one, the node's other endpoints are tried for a while too. */
  noteConnectionFailed(address: ControllerAddress): void {
    for (const advertisement of this.#advertisements.values()) {
      const { peer, endpoint } = advertisement;
      if (peer.nodeId !== address.nodeId || !isSameEndpoint(endpoint, address)) continue;
      advertisement.failedAtMs = this.#options.clock.monotonicMs();
    }
  }

  /** What this controller last advertised; undefined if it has not been heard from. */
  advertisedBy(voter: Voter): Endpoint | undefined {
    return this.#advertisements.get(peerKey(voter))?.endpoint;
  }

  /** As `advertisedBy`, for a directory id that may be only its first characters, or empty. */
  lastAdvertised({ nodeId, directoryId }: Peer): Endpoint | undefined {
    return [...this.#advertisements.values()].findLast(
      ({ peer }) => peer.nodeId === nodeId && peer.directoryId.startsWith(directoryId),
    )?.endpoint;
  }

  /** Returns the voter's endpoint in `controller.quorum.voters`, if it is listed there. */
  configuredFor({ nodeId }: Voter): Endpoint | undefined {
    const found = this.#options.configured.find((each) => each.nodeId === nodeId);
    return found && { host: found.host, port: found.port };
  }

  /**
   * The endpoints to which a message for `to` is sent, the most likely one first. An advertised
   * endpoint that works is the only one. Otherwise the log or the settings may be out of date, so
   * the message goes to all: Raft tolerates duplicates, and any other node refuses it.
   */
  endpointsOf(to: Voter): Endpoint[] {
    const { voters, clock } = this.#options;
    const advertised = this.#advertisements.get(peerKey(to));
    const sinceFailureMs = clock.monotonicMs() - (advertised?.failedAtMs ?? -Infinity);
    if (advertised !== undefined && sinceFailureMs >= endpointFallbackMs) {
      return [advertised.endpoint];
    }
    // A message without a directory is for a leader that a follower has named, or for any node.
    const named = to.directoryId === null ? to.endpoint : undefined;
    const logged = voters().find((voter) => isSame(to, voter))?.endpoint;
    return distinctEndpoints([advertised?.endpoint, named, logged, this.configuredFor(to)]);
  }
}
