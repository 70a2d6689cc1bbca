import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "corrupt-isr-member-restarts-empty",
  what: "A corrupt log is replaced by an empty one while its replica is still in the ISR.",
  breaks: ["I16", "B41"],
  focus: logFocus(["corrupt files"]),
  edits: [
    {
      file: "packages/broker/src/lifecycle/replica-lifecycle.ts",
      fragment: "return this.#leaveIsr(partition, state);",
      replacement:
        "partition.goOffline(this.#notLeaderError(partition));\n" +
        "return this.#quarantine(partition, { ...state, isr: [], elr: [] });",
    },
  ],
} satisfies Mutant;
