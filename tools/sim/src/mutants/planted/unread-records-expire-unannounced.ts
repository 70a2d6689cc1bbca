import type { Mutant } from "../mutant.ts";

export default {
  name: "unread-records-expire-unannounced",
  what: "Health names a group only once its records are gone.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/expiry-notes.ts",
      fragment: "this.#notes.get(leader)?.end ?? 0, logStart - 1",
      replacement: "0, logStart - 1",
    },
  ],
} satisfies Mutant;
