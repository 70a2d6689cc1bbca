import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-trims-uncommitted",
  what: "The repartition topic is trimmed up to offsets that have not committed yet.",
  focus: streamsFocus,
  breaks: ["I69", "I70"],
  edits: [
    {
      file: "packages/streams/src/runtime/committer.ts",
      fragment: "    onTaken();",
      replacement: `    for (const { task, checkpoint } of pending) {
      onCommitted({ ...task, committedOffsets: checkpoint.offsets });
    }
    onTaken();`,
    },
  ],
} satisfies Mutant;
