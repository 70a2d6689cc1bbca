import type { Mutant } from "../mutant.ts";

export default {
  name: "member-commits-past-unfinished",
  what: "A member commits behind the record that was finished last, though earlier ones are not.",
  breaks: ["I41"],
  edits: [
    {
      file: "packages/client/src/group/claim.ts",
      fragment: "work.isFinished = true;",
      replacement: "for (const each of this.#open) each.isFinished ||= each.offset <= work.offset;",
    },
  ],
} satisfies Mutant;
