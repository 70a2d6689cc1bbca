import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-serves-before-acls-are-loaded",
  what: "A starting broker allows everything until it has loaded the ACLs.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 3, controllers: 1, combined: false },
    faults: ["kill all", "restart storm"],
    intervalMs: 500,
  },
  breaks: ["I51"],
  edits: [
    {
      file: "packages/broker/src/requests/acl-authorizer.ts",
      fragment: "return settings.isAuditOnly || settings.superUsers.has(principal);",
      replacement: "return true;",
    },
  ],
} satisfies Mutant;
