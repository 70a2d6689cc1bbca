import type { Mutant } from "../mutant.ts";

export default {
  name: "worker-drops-locks-with-leader",
  what: "A worker gives up its locks when their leader changes.",
  profile: "workers",
  breaks: ["I104"],
  edits: [
    {
      file: "packages/client/src/queue/share-session.ts",
      fragment: "if (!this.#host.isSordini) locks.loseAll(",
      replacement: "locks.loseAll(",
    },
  ],
} satisfies Mutant;
