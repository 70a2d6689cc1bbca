import type { Mutant } from "../mutant.ts";

export default {
  name: "group-static-member-not-fenced",
  what: "Whoever names an instance id is taken for its member, also after it was replaced.",
  breaks: ["I42", "B57"],
  edits: [
    {
      file: "packages/coordinators/src/classic/membership.ts",
      fragment: ": fencedInstance(groupId, instanceId as string)",
      replacement: ": null",
    },
  ],
} satisfies Mutant;
