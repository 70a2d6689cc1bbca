import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-snapshot-drops-deny",
  what: "A broker loses the deny ACLs when it loads a metadata snapshot.",
  focus: {
    shape: {
      isSecure: true,
      producers: 1,
      controllers: 1,
      spareControllers: 0,
      combined: false,
      controller: { snapshotIntervalEntries: 5 },
    },
    faults: ["kill"],
    intervalMs: 500,
  },
  breaks: ["I53"],
  edits: [
    {
      file: "packages/broker/src/controller/metadata-feed.ts",
      fragment: "decodeRecords(part.records)",
      replacement: 'decodeRecords(part.records).filter(({ acl }) => acl?.permission !== "deny")',
    },
  ],
} satisfies Mutant;
