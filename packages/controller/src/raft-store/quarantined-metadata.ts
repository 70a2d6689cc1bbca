import type { QuarantineKind } from "@sordini/model";
import { type Files, QuarantinedFiles } from "@sordini/storage";

const kinds: readonly (readonly [RegExp, { kind: QuarantineKind; routine?: boolean }])[] = [
  [/^quarantine-.+-committed\.(jsonl|snapshot)$/, { kind: "committed-metadata" }],
  // A failover can leave such a copy, and `quarantineEntries` keeps only the latest ones.
  [
    /^quarantine-.+-unconfirmed\.(jsonl|snapshot)$/,
    { kind: "unconfirmed-metadata", routine: true },
  ],
  [/^(log|snapshot-[\d-]+)\.damaged-/, { kind: "corrupt-metadata" }],
  // The second name belongs to a recovery that was abandoned before it moved any file.
  [/^(before-recovery|recovered)-\d/, { kind: "recovery-backup" }],
];

/** Returns the inventory of everything that is quarantined in a metadata directory. */
export function quarantinedMetadataIn(files: Files, directory: string) {
  const parse = (name: string) => kinds.find(([pattern]) => pattern.test(name))?.[1];
  return new QuarantinedFiles(files, [{ directory, parse }]);
}
