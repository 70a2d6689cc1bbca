import type { Mutant } from "../mutant.ts";

export default {
  name: "high-watermark-before-truncation",
  what: "A follower takes the leader's high watermark before it has cut its own log.",
  breaks: ["I20", "B31"],
  edits: [
    {
      file: "packages/broker/src/replicate/sender.ts",
      fragment: "else this.#answers.push(answer);",
      replacement:
        "else {\n      const { highWatermark } = this.#options.partitions.get(asked)!.replica;\n" +
        "      this.#answers.push({ ...answer, highWatermark });\n    }",
    },
    {
      file: "packages/broker/src/replicas/follower-replica.ts",
      fragment: "const answer = attachResponseOf(push);",
      replacement:
        "const answer = attachResponseOf(push);\n    " +
        "const told = Math.min(push.highWatermark, this.#log.logEnd);\n    " +
        "if (told > this.#state.highWatermark) this.#state.highWatermark = told;",
    },
  ],
} satisfies Mutant;
