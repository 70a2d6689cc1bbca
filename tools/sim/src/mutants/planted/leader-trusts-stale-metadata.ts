import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "leader-trusts-stale-metadata",
  what: "A leader denies a new partition without catching up with the controller.",
  breaks: ["I48"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/broker/src/controller/metadata-sync.ts",
      fragment: "return this.#options.hasSession();",
      replacement: "return false;",
    },
  ],
} satisfies Mutant;
