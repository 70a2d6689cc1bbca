import { api } from "../api.ts";
import { array, bool, int16, int32, privateField, string, uint16, uuid } from "../schema.ts";
import { privateVoters } from "./shared.ts";

export const addRaftVoter = api({
  key: 80,
  name: "AddRaftVoter",
  versions: [0, 1],
  flexibleSince: 0,
  request: {
    clusterId: string({ nullable: true }),
    timeoutMs: int32(),
    voterId: int32(),
    voterDirectoryId: uuid(),
    /** Replaces `voterDirectoryId`. */
    directoryIdPrefix: privateField(1, string({ nullable: true })),
    listeners: array({ name: string(), host: string(), port: uint16() }),
    ackWhenCommitted: bool({ since: 1, default: true }),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    voters: privateVoters,
  },
});
