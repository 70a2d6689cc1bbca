import type { Mutant } from "../mutant.ts";
import { cleanerFocus } from "../small-focus.ts";

export default {
  name: "rewrite-drops-other-ranges",
  what: "A repair that rewrites a segment leaves out the records of its other corrupt ranges.",
  focus: cleanerFocus(["clustered rot", "kill"], {
    durability: "fsync",
    segmentBytes: 10_000,
    segmentMs: 60_000,
    thinkMs: 30,
  }),
  breaks: ["I20"],
  edits: [
    {
      file: "packages/storage/src/log/range-repair.ts",
      fragment: "from < range.to;)",
      replacement: "from < range.to && range.from === this.#task.range.from;)",
    },
  ],
} satisfies Mutant;
