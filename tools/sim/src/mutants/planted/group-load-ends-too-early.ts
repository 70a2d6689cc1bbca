import type { Mutant } from "../mutant.ts";

export default {
  name: "group-load-ends-too-early",
  what: "A new coordinator serves requests before it has replayed its whole log.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "if (!this.#isLoaded && this.#replayedEnd >= this.#inheritedEnd) {",
      replacement: "if (!this.#isLoaded) {",
    },
  ],
} satisfies Mutant;
