import { api } from "../api.ts";
import { bool, firstPrivateNumber, int16, int32, string } from "../schema.ts";

const outcome = {
  throttleTimeMs: int32({ default: 0 }),
  errorCode: int16(),
  errorMessage: string({ nullable: true, default: null }),
};

/** Binds a group member of either protocol to this connection. */
export const openMemberSession = api({
  key: firstPrivateNumber + 1,
  name: "OpenMemberSession",
  versions: [0, 0],
  flexibleSince: 0,
  /** If the member id is empty, the coordinator generates one. */
  request: { groupId: string(), memberId: string() },
  response: {
    ...outcome,
    memberId: string({ default: "" }),
    sessionTimeoutMs: int32({ default: 0 }),
    /** How long the member keeps its partitions after the connection has closed. */
    graceMs: int32({ default: 0 }),
  },
});

/** Waits until the connection's member should send a heartbeat, or until its next request. */
export const awaitMemberUpdate = api({
  key: firstPrivateNumber + 2,
  name: "AwaitMemberUpdate",
  versions: [0, 0],
  flexibleSince: 0,
  request: {},
  response: { ...outcome, hasUpdate: bool({ default: false }) },
});
