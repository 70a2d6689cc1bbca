import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-batch-is-split",
  what: "A broker forwards the ACLs of one request in separate commands.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I53", "B62"],
  edits: [
    {
      file: "packages/broker/src/requests/acl-operations.ts",
      fragment: "row.handle(request, scope),",
      replacement:
        "(request.acls?.length > 1 && request.acls.length < 5 ? " +
        "request.acls.map((acl) => ({ ...request, acls: [acl] })) : " +
        "[request]).map((each) => row.handle(each, scope)).at(-1),",
    },
  ],
} satisfies Mutant;
