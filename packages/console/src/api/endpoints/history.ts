import * as v from "valibot";
import { query } from "../endpoint.ts";

const selection = v.object({
  of: v.picklist(["traffic", "lag"]),
  topic: v.optional(v.string()),
  group: v.optional(v.string()),
});

export const historyEndpoints = {
  "history.read": query(selection, async (input, { history }) => {
    const { agesMs, series, missing } = await history.describeHistory(input);
    const brokers = missing.map(({ nodeId, error }) => ({ nodeId, isUnreachable: error !== null }));
    return { agesMs, series, missing: brokers };
  }),
};
