import type { Mutant } from "../mutant.ts";

export default {
  name: "tiered-restart-forgets-producers",
  what: "A leader restarts its log at the end of the tiered records without their producers.",
  focus: "disasters",
  breaks: ["I27"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/replica-lifecycle.ts",
      fragment: "log.truncateFullyAndStartAt(at, snapshot)",
      replacement: "log.truncateFullyAndStartAt(at)",
    },
  ],
} satisfies Mutant;
