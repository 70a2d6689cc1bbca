import type { Listener, ListenerEndpoint } from "@sordini/configs";
import { isLoopback } from "./machine.ts";

// Where nodes listen for each other when the settings do not say it. Whoever gets through to these
// listeners is taken for a node that it names (docs/adr/0021), so they are open to other machines
// only where the settings name some.

/** The listener that brokers have for each other where none is named; no setting can name it. */
export const ownListenerName = "INTER.BROKER";

/** What the settings say about where this node and others are found. */
export interface KnownPlaces {
  /** Of this broker's listeners. */
  readonly advertised: readonly ListenerEndpoint[];
  /** Of the controllers. */
  readonly voterHosts: readonly string[];
  /** Of this node, where it is one of them. */
  readonly ownVoterHost: string | null;
}

/** The interface for peers: all of them where any node is found elsewhere, else loopback. */
export function peerInterface({ advertised, voterHosts }: KnownPlaces): string {
  const hosts = [...advertised.map(({ host }) => host), ...voterHosts];
  return hosts.every(isLoopback) ? "127.0.0.1" : "0.0.0.0";
}

/**
 * The kernel chooses its port, which the registration tells the other brokers. Where a firewall is
 * between them, `inter.broker.listener.name` names a listener with a port of one's choice. It
 * listens where the clients' listener does that others are told of.
 */
export function ownListener(places: KnownPlaces, listeners: readonly Listener[]): Listener {
  const host = peerInterface(places);
  const told = listeners.find(({ advertised }) => advertised && !isLoopback(advertised.host));
  const reached = told?.advertised?.host ?? places.ownVoterHost ?? "127.0.0.1";
  return {
    name: ownListenerName,
    host: told?.host ?? host,
    port: 0,
    advertised: { host: isLoopback(reached) ? "127.0.0.1" : reached, port: 0 },
  };
}

/** The startup warning for a listener that nodes use, or null if it is on loopback. */
export function opennessOf({ name, host, port }: Listener): string | null {
  if (isLoopback(host)) return null;
  return (
    `listener ${name} on ${host}:${port} accepts traffic between nodes and is open to other ` +
    "machines without authentication. Allow only trusted machines to reach it."
  );
}
