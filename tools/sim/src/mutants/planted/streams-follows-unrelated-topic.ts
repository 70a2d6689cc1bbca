import { fastSync } from "../../cluster/sim-disk.ts";
import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-follows-unrelated-topic",
  what: "The windows of an idle stream follow a topic that the stream meets only in its table.",
  // The raised watermarks must be committed while the input is silent.
  focus: {
    ...streamsFocus,
    shape: { ...streamsFocus.shape, syncMs: fastSync, delayedCallFraction: 0 },
  },
  breaks: ["I82", "L15"],
  edits: [
    {
      file: "packages/streams/src/topology/idle-groups.ts",
      fragment: "!separated.some((each) => feeders.includes(each.node))",
      replacement: "true",
    },
  ],
} satisfies Mutant;
