import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-deny-ignored",
  what: "A deny ACL does not override an allow ACL.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I51"],
  edits: [
    {
      file: "packages/metadata/src/acls/evaluate.ts",
      fragment: 'if (acl.permission === "deny") return { isAllowed: false, reason: "acl", acl };',
      replacement: 'if (acl.permission === "deny") continue;',
    },
  ],
} satisfies Mutant;
