import type { Mutant } from "../mutant.ts";

export default {
  name: "latest-offset-goes-back",
  what:
    "A new leader returns its high watermark as the latest offset before it has reached its " +
    "predecessor's.",
  breaks: ["I15", "B38"],
  edits: [
    {
      file: "packages/replication/src/client-checks.ts",
      fragment:
        "return leader.highWatermark >= leader.epochStart ? leader.highWatermark : undefined;",
      replacement: "return leader.highWatermark;",
    },
  ],
} satisfies Mutant;
