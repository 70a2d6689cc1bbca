import type { Mutant } from "../mutant.ts";

export default {
  name: "group-load-ends-too-early",
  what: "A new coordinator answers before it has replayed all that its log holds.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/broker/src/groups/group-log.ts",
      fragment: "if (!this.#isLoaded && this.#position >= this.#inheritedEnd) {",
      replacement: "if (!this.#isLoaded) {",
    },
  ],
} satisfies Mutant;
