import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const peer = sordini.peer.v1;

/** The calls with which replicas repair each other's corrupt ranges (docs/adr/0078). */
export const repairPeerService = {
  readRange: {
    ...unary,
    ...path("sordini.peer.v1.RepairPeerService/ReadRange"),
    ...request(codec(peer.ReadRangeRequest)),
    ...response(codec(peer.ReadRangeResponse)),
  },
  verifyReplica: {
    ...unary,
    ...path("sordini.peer.v1.RepairPeerService/VerifyReplica"),
    ...request(codec(peer.VerifyReplicaRequest)),
    ...response(codec(peer.VerifyReplicaResponse)),
  },
} as const;
