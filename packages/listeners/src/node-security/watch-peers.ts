import type { LogSink, Uuid } from "@sordini/base";
import { type NodeAddress, type NodeRole, probeTrust } from "@sordini/peers";
import { brokersOf, type Image, isLive, peerEndpointOf } from "@sordini/metadata";
import { systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import type { OpenNodeSecurity } from "./node-security.ts";
import { PeerAcceptance, type PeerAcceptanceOptions } from "./peer-acceptance.ts";

interface WatchingNode {
  readonly config: ServerConfig;
  readonly clusterId: Uuid;
  readonly nodes: OpenNodeSecurity;
  readonly log: LogSink;
}

/** Returns the check that the other nodes of a role accept this one, or null if all may call. */
export function watchPeers(
  role: NodeRole,
  { config, clusterId, nodes, log }: WatchingNode,
  { peers, onChecked }: Pick<PeerAcceptanceOptions, "peers" | "onChecked">,
): PeerAcceptance | null {
  const { nodeId, replicationListener, security } = config;
  const listener = role === "broker" ? replicationListener : security.controllerListenerName;
  if (listener === null || nodes.policyOf(listener) === null) return null;
  return new PeerAcceptance({
    peers: () => peers().filter((peer) => peer.nodeId !== nodeId),
    probe: (peer) => probeTrust(peer, { clusterId, nodeId, role, channelTo: nodes.channelTo }),
    checkOwn: () => nodes.checkOwnCertificate(role),
    onChecked,
    timers: systemTimers,
    log,
  });
}

/** Returns the inter-broker endpoints of the brokers that are in service. */
export function liveBrokersOf(image: Image): NodeAddress[] {
  return brokersOf(image)
    .filter(isLive)
    .flatMap(({ brokerId, endpoints }) => {
      const endpoint = peerEndpointOf(endpoints);
      return endpoint === undefined ? [] : [{ ...endpoint, nodeId: brokerId }];
    });
}
