import type { NodeId, Uuid } from "@sordini/base";
import { encodeBody, readBacklogs } from "@sordini/broker";
import { isStatusError, nodeService, peerCallService } from "../rpc/index.ts";
import { callOnce } from "../call-once.ts";
import type { NodeRole } from "../identify.ts";
import type { ChannelTo, NodeAddress } from "./channels.ts";
import { describeCallFailure, securityAdviceFor } from "./security-advice.ts";

/** Whether another node accepts this one as a node. */
export type TrustProbe =
  | { readonly kind: "accepted" }
  | { readonly kind: "unreachable" }
  | { readonly kind: "refused"; readonly reason: string };

export interface ProbingNode {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** The role of both nodes. */
  readonly role: NodeRole;
  readonly channelTo: ChannelTo;
}

const timeoutMs = 2_000;

/** Makes a call that has no effect and that only a node may make, on a new connection. */
export async function probeTrust(
  peer: NodeAddress,
  { clusterId, nodeId, role, channelTo }: ProbingNode,
): Promise<TrustProbe> {
  const channel = channelTo({ role, nodeId: peer.nodeId, listener: peer.listener });
  try {
    if (role === "controller") {
      await callOnce(peer, { method: nodeService.identify, request: {}, timeoutMs }, channel);
    } else {
      // A broker's listener may serve clients too, and then anyone can call Identify.
      const body = encodeBody({ queries: [], searchMs: 0 });
      const request = { clusterId, brokerId: nodeId, method: readBacklogs.name, body };
      await callOnce(peer, { method: peerCallService.call, request, timeoutMs }, channel);
    }
    return { kind: "accepted" };
  } catch (error) {
    if (!isStatusError(error)) throw error;
    if (securityAdviceFor(error) === null) return { kind: "unreachable" };
    return { kind: "refused", reason: `Node ${peer.nodeId}: ${describeCallFailure(error)}` };
  }
}
