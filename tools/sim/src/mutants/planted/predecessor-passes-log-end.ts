import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "predecessor-passes-log-end",
  what: "A former leader passes its durable end to its successor as the high watermark.",
  breaks: ["I17"],
  focus: logFocus(["disk full", "records fill disks", "clean restart"], { thinkMs: 10 }),
  edits: [
    {
      file: "packages/broker/src/replicas/leader-replica.ts",
      fragment: "const { leaderEpoch, highWatermark } = this.#state;",
      replacement: "const { leaderEpoch, durableEnd: highWatermark } = this.#state;",
    },
  ],
} satisfies Mutant;
