import type { Mutant } from "../mutant.ts";
import { deploymentsFocus } from "../streams-focus.ts";

export default {
  name: "streams-replays-into-current-sink",
  what: "A replay does not mute a sink, so renamed windows emit their results again.",
  focus: deploymentsFocus,
  breaks: ["I139"],
  edits: [
    {
      file: "packages/streams/src/task/replay/replay-plan.ts",
      fragment: "(!isMuted || isTableSink(node))",
      replacement: "true",
    },
  ],
} satisfies Mutant;
