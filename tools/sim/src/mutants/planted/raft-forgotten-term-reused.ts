import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-forgotten-term-reused",
  what: "Log matching confuses two leaders of a term that a rolled-back voter has forgotten.",
  focus: "disasters",
  breaks: ["I3", "I80"],
  edits: [
    {
      file: "packages/raft/src/leadership.ts",
      fragment: "(random.uint32() >>> 16) * 2 ** 32 + random.uint32() + 1",
      replacement: "1",
    },
  ],
} satisfies Mutant;
