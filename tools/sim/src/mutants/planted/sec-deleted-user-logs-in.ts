import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-deleted-user-logs-in",
  what: "A broker keeps accepting the password of a deleted user.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I54"],
  edits: [
    {
      file: "packages/broker/src/controller/credential-store.ts",
      fragment: "this.#image = scram;",
      replacement: "if (removed.length === 0) this.#image = scram;",
    },
  ],
} satisfies Mutant;
