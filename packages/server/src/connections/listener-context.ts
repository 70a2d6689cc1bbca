import type { LogSink } from "@sordini/base";
import { type Budgets, createBudgets } from "@sordini/grpc-listener";
import type { ServerConfig } from "../config/server-config.ts";
import { descriptorShares } from "../ports/descriptors.ts";
import { Admission } from "./connection-quota.ts";
import { addressShareMax, peerConnectionsMax, peerShareMax } from "./limits.ts";

/** What all listeners of one process share: how many may come in, and how much they may hold. */
export interface Reception {
  readonly clients: Admission;
  /** Apart from clients, so that no crowd of them keeps a controller or a replica out. */
  readonly peers: Admission;
  readonly budgets: Budgets;
  readonly log: LogSink;
  /** A client's connection without a call is closed after this long. */
  readonly idleMsMax: number;
  /** Longest request of a Kafka client. */
  readonly requestBytesMax: number;
}

/** One for the whole process, whose memory it is, also where the server in it starts anew. */
let budgets: Budgets | null = null;

export function openReception(config: ServerConfig, log: LogSink): Reception {
  const idleMs = config.number("connections.max.idle.ms");
  const perAddress = config.settings.get("max.connections.per.ip");
  const clientLimits = {
    ...clientLimitsOf({
      connectionsMax: config.number("max.connections"),
      perAddressMax: perAddress === undefined ? null : Number(perAddress),
    }),
    whenFull: "max.connections are open",
    whenAddressIsFull: "max.connections.per.ip are open",
  };
  // Nodes may share an address, and need a handful of connections each.
  const { peersMax } = places();
  const peerLimits = {
    connectionsMax: peersMax,
    connectionsPerAddressMax: Math.ceil(peersMax * addressShareMax),
    whenFull: "all places for other nodes are taken",
    whenAddressIsFull: "one address has its whole share of the places for other nodes",
  };
  return {
    clients: new Admission(clientLimits, log),
    peers: new Admission(peerLimits, log),
    budgets: (budgets ??= createBudgets()),
    log,
    requestBytesMax: config.number("socket.request.max.bytes"),
    idleMsMax: idleMs < 0 ? Number.POSITIVE_INFINITY : idleMs,
  };
}

/** What the settings allow, as far as there are descriptors for it. */
export function clientLimitsOf({
  connectionsMax: asked,
  perAddressMax,
}: {
  readonly connectionsMax: number;
  readonly perAddressMax: number | null;
}) {
  const { descriptors, peersMax } = places();
  const connectionsMax = Math.min(asked, descriptors - peersMax);
  const connectionsPerAddressMax = perAddressMax ?? Math.ceil(connectionsMax * addressShareMax);
  return { connectionsMax, connectionsPerAddressMax };
}

function places() {
  const descriptors = descriptorShares().connectionsMax;
  const peersMax = Math.min(peerConnectionsMax, Math.ceil(descriptors * peerShareMax));
  return { descriptors, peersMax };
}
