import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "latest-offset-goes-back",
  what:
    "A new leader returns its high watermark as the latest offset before it has reached its " +
    "predecessor's.",
  breaks: ["I15", "B38"],
  focus: logFocus(["leader isolation", "leader kills"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/replication/src/client-checks.ts",
      fragment:
        "return leader.highWatermark >= leader.epochStart ? leader.highWatermark : undefined;",
      replacement: "return leader.highWatermark;",
    },
  ],
} satisfies Mutant;
