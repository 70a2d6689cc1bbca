import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

const file = "packages/broker/src/replicas/follower-replica.ts";

export default {
  name: "follower-serves-uncommitted",
  what: "A follower serves consumers beyond its high watermark.",
  breaks: ["I24"],
  focus: logFocus(["slow links"], { racks: 3, erratic: true }),
  edits: [
    { file, fragment: "return this.#state.highWatermark;", replacement: "return this.logEnd;" },
    { file, fragment: "return this.#producers.lastStable;", replacement: "return this.logEnd;" },
  ],
} satisfies Mutant;
