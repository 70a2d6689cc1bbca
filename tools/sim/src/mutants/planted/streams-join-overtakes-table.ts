import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-join-overtakes-table",
  what: "A record is joined before the windows that its table is built from have closed.",
  focus: streamsFocus,
  breaks: ["I82"],
  edits: [
    {
      file: "packages/streams/src/topology/ordered-joins.ts",
      fragment: "delayMs: 1,",
      replacement: "delayMs: -1_000,",
    },
  ],
} satisfies Mutant;
