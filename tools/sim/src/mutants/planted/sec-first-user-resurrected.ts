import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-first-user-resurrected",
  what: "The controller creates the initial user again after it was deleted.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I55"],
  edits: [
    {
      file: "packages/controller/src/initial-users.ts",
      fragment: "image().scram.lastCredentialId === 0",
      replacement: "!image().scram.users.has(credentials[0].user)",
    },
    {
      file: "packages/metadata/src/plan/initial-users.ts",
      fragment: "image.scram.lastCredentialId > 0",
      replacement: "image.scram.users.has(credentials[0].user)",
    },
  ],
} satisfies Mutant;
