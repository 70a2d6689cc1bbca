import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "leader-counts-unsynced",
  what: "The leader counts its own records before they are synced.",
  breaks: ["I16", "I17"],
  focus: logFocus(["kill", "isolate"]),
  edits: [
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "leaderDurable(this.#state, log.durableEnd)",
      replacement: "leaderDurable(this.#state, log.writtenEnd)",
    },
  ],
} satisfies Mutant;
