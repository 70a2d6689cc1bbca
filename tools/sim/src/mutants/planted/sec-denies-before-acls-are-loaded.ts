import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "sec-denies-before-acls-are-loaded",
  what: "A starting broker denies requests because its ACLs are still incomplete.",
  breaks: ["I52"],
  focus: featureFocus(["kill", "kill all"], { isSecure: true, groups: 1 }),
  edits: [
    {
      file: "packages/broker/src/requests/authorizer.ts",
      fragment: "if (!this.metadata.isCaughtUp) return aclsNotLoaded(type);",
      replacement: "",
    },
  ],
} satisfies Mutant;
