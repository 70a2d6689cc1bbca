import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-cache-outlives-revocation",
  what: "A connection keeps its cached permissions after the ACLs have changed.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I51"],
  edits: [
    {
      file: "packages/broker/src/requests/acl-authorizer.ts",
      fragment: "if (acls !== this.#acls) {",
      replacement: "if (this.#acls === null) {",
    },
  ],
} satisfies Mutant;
