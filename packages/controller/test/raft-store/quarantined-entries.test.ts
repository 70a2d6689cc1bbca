import { Prng } from "@sordini/base";
import { expect, test } from "vitest";
import { quarantinedCopiesMax } from "../../src/limits.ts";
import { quarantineEntries, quarantineName } from "../../src/raft-store/quarantined-entries.ts";
import { snapshotName } from "../../src/raft-store/snapshot-file.ts";
import { MemoryRaftFiles } from "../memory-raft-files.ts";

test("unconfirmed copies displace the oldest of their kind, but no committed copy", async () => {
  const files = new MemoryRaftFiles(new Prng(1));
  const snapshot = { index: 1, term: 1 };
  await files.write(snapshotName(snapshot), Uint8Array.of(7));
  const names: string[] = [];
  for (let term = 1; term <= quarantinedCopiesMax + 2; term++) {
    const status = term === 1 ? "committed" : "unconfirmed";
    const atRisk = { snapshot, entries: [], last: { index: 2, term }, status } as const;
    await quarantineEntries(files, atRisk);
    if (term !== 2) names.push(quarantineName(atRisk));
  }
  const kept = names.flatMap((name) => [`${name}.jsonl`, `${name}.snapshot`]);
  expect([...files.durable.keys()].toSorted()).toEqual([...kept, snapshotName(snapshot)]);
});
