import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-snapshot-drops-deny",
  what: "A metadata snapshot omits the deny ACLs.",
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
      file: "packages/metadata/src/snapshot.ts",
      fragment: "  let records: MetadataRecord[] = [];\n  for (const record of recordsOf(image)) {",
      replacement:
        "  let records: MetadataRecord[] = [];\n  for (const record of " +
        'recordsOf(image)) {\nif (record.kind === "aclCreated" && ' +
        'record.acl.permission === "deny") continue;',
    },
  ],
} satisfies Mutant;
