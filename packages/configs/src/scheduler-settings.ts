import { integer } from "./config-types.ts";
import { clusterWide } from "./setting-types.ts";

// The broker settings of delayed delivery.

export const schedulerSettings = {
  "sordini.scheduler.max.bytes": clusterWide("268435456", {
    type: integer("long", { min: 1024 }),
    doc:
      "The maximum memory that a broker uses for the scheduled records that it coordinates, at " +
      "120 bytes each plus two for each character of the id. Their contents stay on disk. An id " +
      "that is remembered for deduplication needs 64 bytes plus its length. At the limit, new " +
      "ids are refused with POLICY_VIOLATION, but cancelling and replacing still work.",
  }),
};
