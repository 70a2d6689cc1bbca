import type { Mutant } from "../mutant.ts";

export default {
  name: "unread-records-expire-unannounced",
  what: "Health names a group only once its records are gone.",
  profile: "retention",
  breaks: ["I113"],
  edits: [
    {
      file: "packages/broker/src/retention/expiry-notes.ts",
      fragment: "? note.end : logStart - 1",
      replacement: "? logStart - 1 : logStart - 1",
    },
  ],
} satisfies Mutant;
