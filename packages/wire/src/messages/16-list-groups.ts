import { api } from "../api.ts";
import { array, int16, int32, privateField, string } from "../schema.ts";
import { privateErrorMessage } from "./shared.ts";

const groups = array({
  groupId: string(),
  protocolType: string(),
  groupState: string({ since: 4 }),
  groupType: string({ since: 5 }),
});

export const listGroups = api({
  key: 16,
  name: "ListGroups",
  versions: [0, 5],
  flexibleSince: 3,
  request: {
    statesFilter: array(string, { since: 4 }),
    typesFilter: array(string, { since: 5 }),
    /** The partitions of `__consumer_offsets` to list, all of which the broker must lead. */
    partitions: privateField(1, array(int32)),
  },
  response: {
    throttleTimeMs: int32({ since: 1 }),
    errorCode: int16(),
    groups,
    errorMessage: privateErrorMessage,
    /** The groups of each requested partition, which replace `groups`. */
    partitions: privateField(
      1,
      array({ errorCode: int16(), errorMessage: string({ nullable: true }), groups }),
    ),
  },
});
