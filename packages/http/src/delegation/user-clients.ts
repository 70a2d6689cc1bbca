import { type Endpoint, formatEndpoint, type NodeId, withoutPort } from "@sordini/base";
import type { Caller } from "@sordini/broker";
import type { ClientApi } from "@sordini/client";
import { ClusterClient } from "@sordini/client/internal";
import type { ChannelTo } from "@sordini/peers";
import { type Image, peerEndpointOf } from "@sordini/metadata";
import { systemRng } from "@sordini/node-ports/random";
import { openChannel } from "@sordini/peers/rpc";
import { systemClock, systemTimers } from "@sordini/platform/system";
import { ClientCache } from "./client-cache.ts";
import { type Route, relaySockets } from "./relay-sockets.ts";
import { type Channel, SharedChannels, type Target } from "./shared-channels.ts";
import { delegationTokenOf } from "./token.ts";

export interface UserClientsOptions {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly metadata: { readonly image: Image };
  /** This broker's inter-broker listener, with the address that it is bound to. */
  readonly listener: Endpoint & { readonly advertised: Endpoint };
  readonly channelTo: ChannelTo;
}

/** Creates SDK clients whose calls run as a user of this node (docs/design/requests.md#http). */
export class UserClients {
  readonly #options: UserClientsOptions;
  readonly #channels = new SharedChannels((target) => this.#openChannel(target), systemTimers);
  readonly #clients = new ClientCache<ClientApi>(systemTimers);
  readonly #rng = systemRng();

  constructor(options: UserClientsOptions) {
    this.#options = options;
  }

  clientFor(caller: Caller): ClientApi {
    const { principal, address, listener, clientId } = caller;
    const key = JSON.stringify([principal, withoutPort(address), listener, clientId]);
    return this.#clients.get(key, () => this.#createClient(caller));
  }

  /** Closes every client without waiting for unsent records, and then the connections. */
  async close(): Promise<void> {
    await Promise.all(this.#clients.clear().map((client) => client.close({ timeoutMs: 0 })));
    this.#channels.close();
  }

  #createClient(user: Caller): ClientApi {
    const sockets = relaySockets({
      user,
      channels: this.#channels,
      routeTo: this.#routeTo,
      timers: systemTimers,
    });
    return new ClusterClient(
      { bootstrap: formatEndpoint(this.#options.listener.advertised), clientId: user.clientId },
      { clock: systemClock, timers: systemTimers, rng: this.#rng, sockets },
    );
  }

  /**
   * Brokers tell a delegated client their inter-broker addresses, except in DescribeCluster, whose
   * addresses are shown to the user. Both kinds lead to the inter-broker listener.
   */
  readonly #routeTo = (address: Endpoint): Route | null => {
    const { metadata } = this.#options;
    const isAddress = ({ host, port }: Endpoint) => host === address.host && port === address.port;
    const candidates = [...metadata.image.brokers.values()].flatMap((broker) => {
      const endpoint = peerEndpointOf(broker.endpoints);
      return endpoint && broker.endpoints.some(isAddress) ? [{ broker, endpoint }] : [];
    });
    // A fenced broker's registration may name an address that another broker has taken over.
    const found = candidates.find(({ broker }) => !broker.fenced) ?? candidates[0];
    if (found === undefined) return null;
    const { broker, endpoint } = found;
    const target = { ...endpoint, nodeId: broker.brokerId };
    return { target, token: delegationTokenOf(broker.incarnationId) };
  };

  #openChannel(target: Target): Channel {
    const { clusterId, nodeId, listener, channelTo } = this.#options;
    const options = channelTo({ role: "broker", nodeId: target.nodeId, listener: target.listener });
    const grpcOptions = { ...options.grpcOptions, "grpc.enable_retries": 0 };
    // A node in a container often cannot reach the address that it advertises.
    const via = target.nodeId === nodeId ? localAddressOf(listener) : undefined;
    const addressee = { clusterId, nodeId: target.nodeId };
    return openChannel(target, { ...options, addressee, grpcOptions, via });
  }
}

/** Returns the address at which a process reaches its own listener. */
function localAddressOf({ host, port }: Endpoint): Endpoint {
  if (host === "::") return { host: "::1", port };
  return { host: host === "" || host === "0.0.0.0" ? "127.0.0.1" : host, port };
}
