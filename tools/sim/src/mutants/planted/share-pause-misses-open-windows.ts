import type { Mutant } from "../mutant.ts";
import { shareFocus } from "../share-focus.ts";

export default {
  name: "share-pause-misses-open-windows",
  what: "A leader ignores a pause in the partitions from which the group is already fetching.",
  focus: shareFocus,
  breaks: ["I140"],
  edits: [
    {
      file: "packages/queues/src/share/share-partition.ts",
      fragment: "const wasPaused = this.#isPaused;",
      replacement: "const wasPaused = this.#isPaused; if (!wasPaused && this.isLoaded) return;",
    },
  ],
} satisfies Mutant;
