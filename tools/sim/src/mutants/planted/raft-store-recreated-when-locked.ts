import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-store-recreated-when-locked",
  what: "A Raft store that does not open, because somebody has it open, is taken for damaged.",
  breaks: ["I13"],
  edits: [
    {
      file: "packages/controller/src/raft-store/opening-store.ts",
      fragment: 'error.code === "CORRUPTED"',
      replacement: 'error.code !== "CLOSED"',
    },
  ],
} satisfies Mutant;
