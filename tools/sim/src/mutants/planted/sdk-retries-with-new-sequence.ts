import type { Mutant } from "../mutant.ts";

export default {
  name: "sdk-retries-with-new-sequence",
  what: "The SDK retries a batch that may be stored with a new sequence number.",
  focus: {
    shape: { sdks: 1, thinkMs: 20, controllers: 1, combined: false, minInsync: 3 },
    faults: ["pause", "disk stall", "kill"],
    intervalMs: 300,
  },
  breaks: ["I27", "B44"],
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "batch.isInDoubt = true;",
      replacement: "batch.stamp = null;",
    },
  ],
} satisfies Mutant;
