import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-denies-before-acls-are-loaded",
  what: "A starting broker denies requests because its ACLs are still incomplete.",
  focus: {
    shape: { isSecure: true, producers: 1, controllers: 1, combined: false, groups: 1 },
    faults: ["kill", "kill all"],
    intervalMs: 500,
  },
  breaks: ["I52"],
  edits: [
    {
      file: "packages/broker/src/requests/authorizer.ts",
      fragment: "if (!this.metadata.isCaughtUp) return aclsNotLoaded(type);",
      replacement: "",
    },
  ],
} satisfies Mutant;
