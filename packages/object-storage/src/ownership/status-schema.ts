import { quantity } from "@sordini/broker/feature";
import type { ObjectStoreStatus } from "@sordini/model";
import * as v from "valibot";

const error = v.nullable(v.string());
const backups = v.looseObject({
  intervalMs: v.number(),
  completeAgeMs: v.nullable(v.number()),
  problemCount: quantity,
  error,
});

/** Validates the status in the health report of another broker. */
export const statusSchema: v.GenericSchema<unknown, ObjectStoreStatus> = v.looseObject({
  url: v.nullable(v.string()),
  error,
  partitionsBehind: quantity,
  bytesBehind: v.number(),
  behindMs: v.number(),
  backups,
  losses: v.exactOptional(v.looseObject({ partitionCount: quantity, example: v.string() })),
});
