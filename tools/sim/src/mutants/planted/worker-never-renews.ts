import type { Mutant } from "../mutant.ts";

export default {
  name: "worker-never-renews",
  what: "A worker does not renew the locks of long jobs.",
  profile: "workers",
  breaks: ["I104"],
  edits: [
    {
      file: "packages/client/src/queue/share-session.ts",
      fragment: "locks.renew(nowMs - locks.durationMs / 3);",
      replacement: "",
    },
  ],
} satisfies Mutant;
