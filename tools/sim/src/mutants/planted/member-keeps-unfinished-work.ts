import type { Mutant } from "../mutant.ts";

export default {
  name: "member-keeps-unfinished-work",
  what: "A member that gets a lost partition back continues after the records that it had fetched.",
  focus: {
    shape: { groups: 2, partitions: 5, thinkMs: 80, controllers: 1, brokers: 1, readers: 1 },
    faults: ["pause", "kill"],
    intervalMs: 500,
  },
  breaks: ["I41"],
  edits: [
    {
      file: "packages/client/src/group/ownership.ts",
      fragment: "const { offset } = lost;",
      replacement: "const offset = lost.assigned.position;",
    },
  ],
} satisfies Mutant;
