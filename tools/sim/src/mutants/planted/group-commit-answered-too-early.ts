import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-commit-answered-too-early",
  what: "An offset commit is acknowledged when it is appended instead of when it is committed.",
  breaks: ["I41"],
  focus: groupFocus(["coordinator deposed"], { brokers: 3 }),
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "this.#uncommitted.push({ entry, start, end, effect, done });",
      replacement: 'done({ outcome: "committed" });',
    },
  ],
} satisfies Mutant;
