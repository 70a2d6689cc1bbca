import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-lost-voter-never-replaced",
  what: "The leader mistakes a controller with a new disk for the voter that had the old one.",
  breaks: ["L9"],
  edits: [
    {
      file: "packages/controller/src/quorum/auto-join.ts",
      fragment: "active.some((peer) => isSame(previous, peer))",
      replacement: "active.some((peer) => peer.nodeId === nodeId)",
    },
  ],
  focus: {
    shape: { controllers: 3, combined: false, controller: { autoJoin: true } },
    faults: ["lost disk"],
    intervalMs: 300,
  },
} satisfies Mutant;
