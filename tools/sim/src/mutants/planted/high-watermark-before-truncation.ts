import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "high-watermark-before-truncation",
  what: "A follower adopts the leader's high watermark before it has truncated its log.",
  breaks: ["I20", "B31"],
  focus: logFocus(["leader isolation", "leader kills"], { thinkMs: 20 }),
  edits: [
    {
      file: "packages/broker/src/push/sender.ts",
      fragment: "else this.#responses.push(response);",
      replacement:
        "else {\nconst { highWatermark } = this.#options.partitions.get(request)!.replica;\n" +
        "      this.#responses.push({ ...response, highWatermark });\n    }",
    },
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "const response = attachResponseOf(push);",
      replacement:
        "const response = attachResponseOf(push);\n    " +
        "const pushed = Math.min(push.highWatermark, this.#log.logEnd);\n    " +
        "if (pushed > this.#state.highWatermark) this.#state.highWatermark = pushed;",
    },
  ],
} satisfies Mutant;
