import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { systemCrc32c } from "@sordini/compression/crc";
import { emptyImage } from "@sordini/metadata";
import { DirectoryRaftFiles, recoveredRecords, writeRecovered } from "@sordini/controller";
import { NodeFiles } from "@sordini/node-ports/files";
import { StoreDirectory } from "@sordini/node-ports/raft-store";
import { systemRng } from "@sordini/node-ports/random";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { examineDirectories } from "../../src/recovery/examined-directory.ts";
import {
  beginMoves,
  findInterrupted,
  finishMoves,
  isRaftFile,
  movesFileName,
} from "../../src/recovery/moves.ts";

// These tests cover directories that are copied or moved during a recovery, and its backups.

let root = "";
beforeEach(() => {
  root = fs.mkdtempSync(join(tmpdir(), "sordini-copied-"));
});
afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(root, { recursive: true });
});

/** Starts a recovery of two nodes under `name`, and kills it after `renames` files have moved. */
async function interrupt(name: string, renames: number): Promise<readonly string[]> {
  const directories = ["one", "two"].map((node) => join(root, name, node, "__cluster_metadata-0"));
  const [chosen = ""] = directories;
  const contents = [
    ...directories.map((each) => [each, "old"]),
    [join(chosen, "recovered-now"), "new"],
  ];
  for (const [directory = "", content = ""] of contents) {
    fs.mkdirSync(directory, { recursive: true });
    for (const slot of ["raft-state-0", "raft-state-1"]) {
      fs.writeFileSync(join(directory, slot), content);
    }
  }
  let left = renames;
  vi.spyOn(NodeFiles.prototype, "rename").mockImplementation(async (at) => {
    if (!at.to.endsWith(movesFileName) && left-- <= 0) throw new Error("killed");
    fs.renameSync(at.from, at.to);
  });
  const rest = { backupName: "before-recovery-now", stagingName: "recovered-now", nodeId: 1 };
  const begun = beginMoves({ ...rest, chosen, directories, step: "out" });
  await expect(begun).rejects.toThrow("killed");
  vi.restoreAllMocks();
  return directories;
}

/** Returns the path and content of every file under the directory. */
function treeOf(directory: string): string[] {
  const entries = fs.readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = entries.filter((entry) => entry.isFile()).map((e) => join(e.parentPath, e.name));
  return paths.map((path) => `${path} ${fs.readFileSync(path, "utf8")}`).toSorted();
}

test.each([1, 2, 3, 5])(
  "finishing a copy does not change the original: killed at %i",
  async (renames) => {
    await interrupt("original", renames);
    fs.cpSync(join(root, "original"), join(root, "copy"), { recursive: true });
    const before = treeOf(join(root, "original"));

    const found = findInterrupted([join(root, "copy", "two")]);
    expect(found !== null && (await finishMoves(found))).toBe(true);
    expect(treeOf(join(root, "original"))).toEqual(before);
    const [one = "", two = ""] = ["one", "two"].map((n) => join(root, "copy", n));
    expect(fs.readFileSync(join(one, "__cluster_metadata-0", "raft-state-0"), "utf8")).toBe("new");
    expect(fs.readdirSync(join(two, "__cluster_metadata-0")).filter(isRaftFile)).toEqual([]);
    expect(findInterrupted([one, two])).toBeNull();
  },
);

test.each([
  ["was moved away", (chosen: string) => fs.renameSync(chosen, `${chosen}-moved`)],
  ["was replaced", (chosen: string) => fs.rmSync(join(chosen, movesFileName))],
])(
  "the recovery is neither finished nor discarded if the chosen directory %s",
  async (_, change) => {
    const [chosen = "", other = ""] = await interrupt("original", 3);
    change(chosen);
    expect(() => findInterrupted([other])).toThrow(/Return the directories to their original/);
    expect(fs.existsSync(join(other, movesFileName))).toBe(true);
  },
);

test("the backup of an earlier recovery is examined too", async () => {
  const metadata = join(root, "__cluster_metadata-0");
  const kept = join(metadata, "before-recovery-now");
  fs.mkdirSync(kept, { recursive: true });
  await writeRecovered(
    {
      location: new StoreDirectory(join(kept, "log")),
      files: new DirectoryRaftFiles(new NodeFiles(), kept),
      crc32c: systemCrc32c,
      rng: systemRng(),
      clusterId: "cluster",
    },
    {
      nodeId: 1,
      at: { index: 7, term: 3 },
      records: recoveredRecords(emptyImage, { brokerEpoch: 0, topics: [] }),
    },
  );
  for (const path of [root, metadata]) {
    const locked = await examineDirectories([path]);
    await locked.release();
    expect(locked.directories[0]?.salvaged).toMatchObject({
      clusterId: "cluster",
      last: { index: 7, term: 3 },
      problems: expect.arrayContaining(["read from before-recovery-now"]),
    });
  }
});
