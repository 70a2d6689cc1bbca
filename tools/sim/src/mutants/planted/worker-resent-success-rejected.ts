import type { Mutant } from "../mutant.ts";

export default {
  name: "worker-resent-success-rejected",
  what: "A worker turns a success that it has to resend into a rejection.",
  profile: "workers",
  breaks: ["I105"],
  edits: [
    {
      file: "packages/client/src/queue/locks.ts",
      fragment: "this.generation++;",
      replacement:
        "this.generation++; for (const lock of this.#held.values()) " +
        "if (lock.outcome === outcomes.accept) " +
        "lock.outcome = { type: acknowledgeTypes.reject };",
    },
  ],
} satisfies Mutant;
