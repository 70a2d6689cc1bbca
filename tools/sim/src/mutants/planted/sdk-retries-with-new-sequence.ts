import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, slowSyncs } from "../small-focus.ts";

export default {
  name: "sdk-retries-with-new-sequence",
  what: "The SDK retries a batch that may be stored with a new sequence number.",
  breaks: ["I27", "B44"],
  focus: logFocus(["kill"], {
    ...fastMachines,
    brokers: 1,
    combined: true,
    sdks: 1,
    thinkMs: 20,
    syncMs: slowSyncs,
  }),
  edits: [
    {
      file: "packages/client/src/producer/partition-queue.ts",
      fragment: "batch.isInDoubt = true;",
      replacement: "batch.stamp = null;",
    },
  ],
} satisfies Mutant;
