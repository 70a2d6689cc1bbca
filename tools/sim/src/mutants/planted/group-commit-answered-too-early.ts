import type { Mutant } from "../mutant.ts";

export default {
  name: "group-commit-answered-too-early",
  what: "A commit of an offset is acknowledged when it is appended, and not when it is committed.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/broker/src/groups/group-log.ts",
      fragment: "this.#uncommitted.push({ end, done });",
      replacement: 'done({ outcome: "committed" });',
    },
  ],
} satisfies Mutant;
