import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-follows-fastest-partition",
  what: "After a repartition, time follows the largest upstream watermark.",
  focus: streamsFocus,
  breaks: ["I82"],
  edits: [
    {
      file: "packages/streams/src/task/time/repartition-reader.ts",
      fragment: "Math.min(...state.times);",
      replacement: "Math.max(...state.times);",
    },
  ],
} satisfies Mutant;
