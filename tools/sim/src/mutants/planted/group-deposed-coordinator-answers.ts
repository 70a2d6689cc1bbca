import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "group-deposed-coordinator-answers",
  what: "A deposed coordinator serves offsets without confirming its leadership.",
  breaks: ["I41", "B59"],
  focus: groupFocus(["coordinator deposed"], { brokers: 3 }),
  edits: [
    {
      file: "packages/broker/src/coordinator/leadership-check.ts",
      fragment: "followers.probes.confirmedId(state)",
      replacement: "this.#latestProbeId",
    },
  ],
} satisfies Mutant;
