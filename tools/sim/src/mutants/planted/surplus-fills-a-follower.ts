import type { Mutant } from "../mutant.ts";

export default {
  name: "surplus-fills-a-follower",
  what: "A broker makes space only in the partitions that it leads.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/surplus-monitor.ts",
      fragment: "if (nodeId === -1) return;",
      replacement: "if (nodeId !== this.#options.view.nodeId) return;",
    },
  ],
} satisfies Mutant;
