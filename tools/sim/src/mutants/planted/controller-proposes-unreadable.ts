import type { Mutant } from "../mutant.ts";

export default {
  name: "controller-proposes-unreadable",
  what: "The active controller proposes a record that no reader takes.",
  breaks: ["B23"],
  edits: [
    {
      file: "packages/metadata/src/plan/plan.ts",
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
