import type { RepairPeer } from "@sordini/broker";
import type { Handlers, repairPeerService } from "../rpc/index.ts";
import { orThrow } from "../translate/refuse.ts";

/** Implements RepairPeerService. It checks no ACLs, so it must be served only to other nodes. */
export function repairPeerHandlers(peer: RepairPeer): Handlers<typeof repairPeerService> {
  return {
    readRange: async (request) => orThrow(await peer.readRange(request)),
    verifyReplica: async (request) => orThrow(await peer.verifyReplica(request)),
  };
}
