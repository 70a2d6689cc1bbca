import type { Mutant } from "../mutant.ts";
import { removalFocus } from "../small-focus.ts";

export default {
  name: "move-missed-removal-keeps-disk",
  what:
    "A broker that was down while its replica was removed never deletes the log " +
    "(KAFKA-13972).",
  breaks: ["L11"],
  focus: removalFocus,
  edits: [
    {
      file: "packages/broker/src/lifecycle/log-remover.ts",
      fragment: "if (partitions.get(id) !== undefined) continue;",
      replacement: "if (partitionOf(this.#options.view.image, id) !== undefined) continue;",
    },
  ],
} satisfies Mutant;
