import fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { assert } from "@sordini/base";
import { NodeFiles } from "@sordini/node-ports/files";
import { afterEach, expect, test, vi } from "vitest";
import {
  beginMoves,
  findInterrupted,
  finishMoves,
  isRaftFile,
  type RecoveryMoves,
  checkNoUnfinishedRecovery,
} from "../../src/recovery/moves.ts";

// This test kills a recovery at each of its file operations, one after another.

const roots: string[] = [];
afterEach(() => {
  vi.restoreAllMocks();
  for (const root of roots.splice(0)) fs.rmSync(root, { recursive: true });
});

/** Creates three metadata directories with an old Raft log each, and a new log in the first. */
function threeDirectories(): RecoveryMoves {
  const root = fs.mkdtempSync(join(tmpdir(), "sordini-moves-"));
  roots.push(root);
  const directories = ["one", "two", "three"].map((name) =>
    join(root, name, "__cluster_metadata-0"),
  );
  for (const directory of directories) raftLogIn(directory, "old");
  const [chosen = ""] = directories;
  raftLogIn(join(chosen, "recovered-now"), "new");
  const rest = { backupName: "before-recovery-now", stagingName: "recovered-now", nodeId: 1 };
  return { ...rest, chosen, directories, step: "out" };
}

function raftLogIn(directory: string, content: string): void {
  fs.mkdirSync(join(directory, "log"), { recursive: true });
  for (const name of ["raft-state-0", "raft-state-1", "log/CURRENT"]) {
    fs.writeFileSync(join(directory, name), content);
  }
}

/** Returns which complete log the directory holds: "old", "new", "none" or "a mix". */
function logIn(directory: string): string {
  const names = fs.existsSync(directory) ? fs.readdirSync(directory).filter(isRaftFile) : [];
  if (names.length === 0) return "none";
  const files = ["raft-state-0", "raft-state-1", "log/CURRENT"].map((name) =>
    join(directory, name),
  );
  const found = new Set(files.map((file) => fs.existsSync(file) && fs.readFileSync(file, "utf8")));
  return found.size === 1 ? String([...found][0]) : "a mix";
}

const state = ({ directories, backupName }: RecoveryMoves): string[] =>
  directories.map((directory) => `${logIn(directory)}/${logIn(join(directory, backupName))}`);

const untouched = ["old/none", "old/none", "old/none"];
const recovered = ["new/old", "none/old", "none/old"];

/** Makes every file operation fail after the first `survived` operations. */
function killAt(survived: number): void {
  let left = survived;
  for (const name of ["open", "makeDirectory", "rename", "remove", "syncDirectory"] as const) {
    const real = NodeFiles.prototype[name] as (...all: unknown[]) => Promise<never>;
    const dying = async function (this: NodeFiles, ...all: unknown[]): Promise<never> {
      if (left-- <= 0) throw new Error("killed");
      return real.apply(this, all);
    };
    vi.spyOn(NodeFiles.prototype, name).mockImplementation(dying);
  }
}

test("a killed recovery either changes nothing or is finished by the next run", async () => {
  const outcomes = new Set<string>();
  for (let survived = 0, isOver = false; !isOver; survived++) {
    const moves = threeDirectories();
    killAt(survived);
    isOver = await beginMoves(moves).then(
      () => true,
      () => false,
    );
    vi.restoreAllMocks();
    const found = findInterrupted(moves.directories);
    if (found === null) {
      outcomes.add(`no moves file, ${state(moves).join()}`);
      continue;
    }
    assert(!isOver, "a completed recovery must remove its moves files");
    expect(() => moves.directories.forEach(checkNoUnfinishedRecovery)).toThrow(/Finish it with/);
    // The run that finishes the recovery may be killed too.
    killAt(3);
    await finishMoves(found).catch(() => undefined);
    vi.restoreAllMocks();
    const again = findInterrupted([moves.directories[2] as string, ...moves.directories]);
    const isCommitted = again === null || (await finishMoves(again));
    expect(state(moves)).toEqual(
      isCommitted && state(moves)[0] !== "old/none" ? recovered : untouched,
    );
    outcomes.add(`finished, ${state(moves)[0]}`);
    for (const directory of moves.directories) checkNoUnfinishedRecovery(directory);
    expect(fs.readdirSync(moves.chosen).map((name) => basename(name))).not.toContain(
      moves.stagingName,
    );
  }
  expect([...outcomes].toSorted()).toEqual([
    "finished, new/old",
    "finished, old/none",
    `no moves file, ${recovered.join()}`,
    `no moves file, ${untouched.join()}`,
  ]);
});
