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
import { endpointFallbackMs, raftAddressesMax } from "../limits.ts";

export interface AddressBookOptions {
  /** `controller.quorum.voters`. */
  readonly configured: readonly ControllerAddress[];
  /** Returns the effective voter set. */
  readonly voters: () => readonly Voter[];
  /** An endpoint that has sent no message for this long can be replaced by another. */
  readonly silenceMs: Millis;
  readonly clock: Clock;
  readonly log: LogSink;
}

interface Advertisement {
  readonly peer: Peer;
  readonly endpoint: Endpoint;
  /** When a connection to the endpoint last failed. */
  failedAtMs: Millis;
  /** When the last message that advertised this endpoint arrived. */
  receivedAtMs: Millis;
  /** Whether a second process with the same identity has been logged. */
  hasLoggedDuplicate: boolean;
}

/**
 * Knows where the other controllers listen (docs/design/metadata-quorum.md#voters). There are three
 * sources: what a controller advertises on its connection to this one, the voter set in the Raft
 * log, and the settings. An advertisement belongs to a node id and a directory id, so a sender that
 * does not know a voter's directory cannot redirect that voter's messages.
 */
export class AddressBook {
  readonly #options: AddressBookOptions;
  readonly #advertisements = new Map<string, Advertisement>();

  constructor(options: AddressBookOptions) {
    this.#options = options;
  }

  /**
   * Records the endpoint that came with a message. It is recorded for every message, not once per
   * connection, so that a late message from an old process cannot leave a stale endpoint.
   *
   * Returns false if the same controller is still running at another endpoint, and the caller must
   * then drop the message. The sender has a copy of that controller's disk, and the
   * acknowledgements of two logs must not count as those of one voter.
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
    if (this.#advertisements.size > raftAddressesMax) {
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

  /** If `address` was advertised, messages also go to the node's other endpoints for a while. */
  noteConnectionFailed(address: ControllerAddress): void {
    for (const advertisement of this.#advertisements.values()) {
      const { peer, endpoint } = advertisement;
      if (peer.nodeId !== address.nodeId || !isSameEndpoint(endpoint, address)) continue;
      advertisement.failedAtMs = this.#options.clock.monotonicMs();
    }
  }

  /** Returns the endpoint that `voter` last advertised, or undefined if it has sent nothing. */
  advertisedBy(voter: Voter): Endpoint | undefined {
    return this.#advertisements.get(peerKey(voter))?.endpoint;
  }

  /** Like `advertisedBy`, but the directory id may be a prefix, or empty. */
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
   * Returns the endpoints to which a message for `to` is sent, the most likely one first. If the
   * advertised endpoint works, only that one is used. Otherwise the message goes to every known
   * endpoint, because the log or the settings may be out of date. This is safe: Raft tolerates
   * duplicates, and any other node refuses the message.
   */
  endpointsOf(to: Voter): Endpoint[] {
    const { voters, clock } = this.#options;
    const advertised = this.#advertisements.get(peerKey(to));
    const sinceFailureMs = clock.monotonicMs() - (advertised?.failedAtMs ?? -Infinity);
    if (advertised !== undefined && sinceFailureMs >= endpointFallbackMs) {
      return [advertised.endpoint];
    }
    // A message without a directory id is an observe request or part of the first election. If a
    // follower has pointed this node to the leader, `to` includes the leader's endpoint.
    const hinted = to.directoryId === null ? to.endpoint : undefined;
    const recorded = voters().find((voter) => isSame(to, voter))?.endpoint;
    return distinctEndpoints([advertised?.endpoint, hinted, recorded, this.configuredFor(to)]);
  }
}
