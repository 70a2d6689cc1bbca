import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-denial-not-audited",
  what: "A denied write leaves no event in the audit log.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I57"],
  edits: [
    {
      file: "packages/broker/src/requests/acl-authorizer.ts",
      fragment: "if (action.isRequired) audit?.record(",
      replacement: 'if (action.isRequired && operation !== "write") audit?.record(',
    },
  ],
} satisfies Mutant;
