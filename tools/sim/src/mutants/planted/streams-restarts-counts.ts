import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-restarts-counts",
  what: "A task's new owner starts its counts at zero.",
  focus: streamsFocus,
  breaks: ["I85"],
  edits: [
    {
      file: "packages/streams/src/runtime/active-task.ts",
      fragment: "this.lastCommits = options.lastCommits;",
      replacement: "this.lastCommits = new Map();",
    },
  ],
} satisfies Mutant;
