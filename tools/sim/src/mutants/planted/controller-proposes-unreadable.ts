import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-proposes-unreadable",
  what: "The active controller proposes a record that cannot be decoded.",
  focus: {
    shape: { controllers: 1, brokers: 1 },
    faults: ["administration"],
    intervalMs: 40,
  },
  breaks: ["B23"],
  edits: [
    {
      file: "packages/metadata/src/planner.ts",
      fragment: "((yield* checkReadable(image, planned)) ?? planned)",
      replacement: "(checkReadable === null ? null : planned)",
    },
    {
      file: "packages/metadata/src/plan/configs.ts",
      fragment: 'if (type !== "broker") {',
      replacement: 'if (type !== "broker" && name === "") {',
    },
  ],
} satisfies Mutant;
