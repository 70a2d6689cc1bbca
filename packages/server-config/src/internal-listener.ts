import { internalListenerName } from "@sordini/base";
import type { Listener, ListenerEndpoint } from "@sordini/configs";
import { isLoopback } from "./machine.ts";

// This module chooses the default addresses for traffic between nodes. Without TLS or SASL, these
// listeners trust the node id that a peer declares (docs/design/requests.md#nodes), so they bind
// loopback unless a remote host is configured.

/** The configured addresses of this node and the controllers. */
export interface KnownHosts {
  /** This broker's advertised listeners. */
  readonly advertised: readonly ListenerEndpoint[];
  readonly voterHosts: readonly string[];
  /** This node's host in the voter list, or null if it is not a voter. */
  readonly ownVoterHost: string | null;
}

/** Returns the bind address for peers: loopback if all hosts are local, otherwise 0.0.0.0. */
export function peerInterface({ advertised, voterHosts }: KnownHosts): string {
  const all = [...advertised.map(({ host }) => host), ...voterHosts];
  return all.every(isLoopback) ? "127.0.0.1" : "0.0.0.0";
}

/**
 * Returns the default inter-broker listener. It binds the same interface as the first client
 * listener that advertises a non-loopback host. The kernel chooses its port, which other brokers
 * learn from the registration. Behind a firewall, set `inter.broker.listener.name` instead.
 */
export function internalListener(hosts: KnownHosts, listeners: readonly Listener[]): Listener {
  const host = peerInterface(hosts);
  const external = listeners.find(({ advertised }) => advertised && !isLoopback(advertised.host));
  const advertisedHost = external?.advertised?.host ?? hosts.ownVoterHost ?? "127.0.0.1";
  return {
    name: internalListenerName,
    host: external?.host ?? host,
    port: 0,
    advertised: { host: isLoopback(advertisedHost) ? "127.0.0.1" : advertisedHost, port: 0 },
  };
}

/**
 * Adjusts the default inter-broker listener for TLS. If the other listeners advertise `localhost`,
 * it must do so too, because the certificate may not contain 127.0.0.1.
 */
export function withCertifiedHost(internal: Listener, others: readonly Listener[]): Listener {
  const usesName = others.some(({ advertised }) => advertised?.host === "localhost");
  if (!usesName || internal.advertised?.host !== "127.0.0.1") return internal;
  return { ...internal, advertised: { ...internal.advertised, host: "localhost" } };
}

/**
 * Moves the default inter-broker listener to the interface of a plaintext listener, so that it is
 * not open on a network that otherwise reaches only secure listeners.
 */
export function withHostsOf({ host, advertised }: Listener, internal: Listener): Listener {
  if (advertised === null || isLoopback(internal.host)) return internal;
  return { ...internal, host, advertised: { host: advertised.host, port: 0 } };
}
