import { api } from "../api.ts";
import { int16, int32, privateField, string, uuid } from "../schema.ts";
import { privateVoters } from "./shared.ts";

export const removeRaftVoter = api({
  key: 81,
  name: "RemoveRaftVoter",
  versions: [0, 0],
  flexibleSince: 0,
  request: {
    clusterId: string({ nullable: true }),
    voterId: int32(),
    voterDirectoryId: uuid(),
    /** Replaces `voterDirectoryId`. */
    directoryIdPrefix: privateField(1, string({ nullable: true })),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    voters: privateVoters,
  },
});
