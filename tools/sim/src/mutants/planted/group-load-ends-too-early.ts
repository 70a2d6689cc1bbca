import type { Mutant } from "../mutant.ts";
import { groupFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "group-load-ends-too-early",
  what: "A new coordinator serves requests before it has replayed its whole log.",
  breaks: ["I41"],
  focus: groupFocus(["kill all", "kill"], {
    brokers: 2,
    partitions: 1,
    thinkMs: 300,
    storage: rareCheckpoints,
  }),
  edits: [
    {
      file: "packages/broker/src/coordinator/coordinator-log.ts",
      fragment: "if (!this.#isLoaded && this.#replayedEnd >= this.#inheritedEnd) {",
      replacement: "if (!this.#isLoaded) {",
    },
  ],
} satisfies Mutant;
