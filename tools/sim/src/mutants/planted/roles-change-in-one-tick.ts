import type { Mutant } from "../mutant.ts";

export default {
  name: "roles-change-in-one-tick",
  what: "A broker applies all partition changes of a metadata update in one event-loop tick.",
  focus: "many partitions",
  breaks: ["L10", "B40"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/partition-manager.ts",
      fragment: "costPerTick: partitionUpdatesPerTickMax",
      replacement: "costPerTick: Number.MAX_SAFE_INTEGER",
    },
  ],
} satisfies Mutant;
