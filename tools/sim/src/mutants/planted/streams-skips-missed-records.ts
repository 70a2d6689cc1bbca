import type { Mutant } from "../mutant.ts";
import { deploymentsFocus } from "../streams-focus.ts";

export default {
  name: "streams-skips-missed-records",
  what: "A store that comes back continues at the committed offsets, instead of catching up.",
  focus: deploymentsFocus,
  breaks: ["I139"],
  edits: [
    {
      file: "packages/streams/src/task/replay/positions.ts",
      fragment: "&& known.position) ||",
      replacement: "&& committed) ||",
    },
  ],
} satisfies Mutant;
