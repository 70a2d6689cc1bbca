import type { Mutant } from "../mutant.ts";
import { appFocus } from "../small-focus.ts";

export default {
  name: "streams-restarts-counts",
  what: "A task's new owner starts its counts at zero.",
  breaks: ["I85"],
  focus: appFocus(),
  edits: [
    {
      file: "packages/streams/src/runtime/active-task.ts",
      fragment: "this.lastCommits = options.lastCommits;",
      replacement: "this.lastCommits = new Map();",
    },
  ],
} satisfies Mutant;
