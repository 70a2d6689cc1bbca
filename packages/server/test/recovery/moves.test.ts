import fs from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { assert } from "@sordini/base";
import { afterEach, expect, test, vi } from "vitest";
import { NodeFiles } from "../../src/files-node.ts";
import {
  beginMoves,
  findInterrupted,
  finishMoves,
  isRaftFile,
  type RecoveryMoves,
  checkNoUnfinishedRecovery,
} from "../../src/recovery/moves.ts";

// A recovery that is killed at its first operation on the disks, its second, and so on.

const roots: string[] = [];
afterEach(() => {
  vi.restoreAllMocks();
  for (const root of roots.splice(0)) fs.rmSync(root, { recursive: true });
});

/** Three metadata folders with a Raft log each, and a new one in the first of them. */
function threeFolders(): RecoveryMoves {
  const root = fs.mkdtempSync(join(tmpdir(), "sordini-moves-"));
  roots.push(root);
  const folders = ["one", "two", "three"].map((name) => join(root, name, "__cluster_metadata-0"));
  for (const folder of folders) raftLogIn(folder, "old");
  const [chosen = ""] = folders;
  raftLogIn(join(chosen, "recovered-now"), "new");
  const rest = { aside: "before-recovery-now", made: "recovered-now", nodeId: 1 };
  return { ...rest, chosen, folders, step: "out" };
}

function raftLogIn(folder: string, content: string): void {
  fs.mkdirSync(join(folder, "log"), { recursive: true });
  for (const name of ["raft-state-0", "raft-state-1", "log/CURRENT"]) {
    fs.writeFileSync(join(folder, name), content);
  }
}

/** Of which log the folder holds all files: "old", "new", "none", or "a mix". */
function logIn(folder: string): string {
  const names = fs.existsSync(folder) ? fs.readdirSync(folder).filter(isRaftFile) : [];
  if (names.length === 0) return "none";
  const files = ["raft-state-0", "raft-state-1", "log/CURRENT"].map((name) => join(folder, name));
  const found = new Set(files.map((file) => fs.existsSync(file) && fs.readFileSync(file, "utf8")));
  return found.size === 1 ? String([...found][0]) : "a mix";
}

const state = ({ folders, aside }: RecoveryMoves): string[] =>
  folders.map((folder) => `${logIn(folder)}/${logIn(join(folder, aside))}`);

const untouched = ["old/none", "old/none", "old/none"];
const recovered = ["new/old", "none/old", "none/old"];

/** From the `survived`-th operation on, none happens any more. */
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

test("wherever it is killed, nothing has happened or the next one finishes it", async () => {
  const outcomes = new Set<string>();
  for (let survived = 0, isOver = false; !isOver; survived++) {
    const moves = threeFolders();
    killAt(survived);
    isOver = await beginMoves(moves).then(
      () => true,
      () => false,
    );
    vi.restoreAllMocks();
    const found = findInterrupted(moves.folders);
    if (found === null) {
      outcomes.add(`no mark, ${state(moves).join()}`);
      continue;
    }
    assert(!isOver, "a mark is left");
    expect(() => moves.folders.forEach(checkNoUnfinishedRecovery)).toThrow(/finish it with/);
    // The one who finishes it may be killed in turn.
    killAt(3);
    await finishMoves(found).catch(() => undefined);
    vi.restoreAllMocks();
    const again = findInterrupted([moves.folders[2] as string, ...moves.folders]);
    const isDecided = again === null || (await finishMoves(again));
    expect(state(moves)).toEqual(
      isDecided && state(moves)[0] !== "old/none" ? recovered : untouched,
    );
    outcomes.add(`finished, ${state(moves)[0]}`);
    for (const folder of moves.folders) checkNoUnfinishedRecovery(folder);
    expect(fs.readdirSync(moves.chosen).map((name) => basename(name))).not.toContain(moves.made);
  }
  expect([...outcomes].toSorted()).toEqual([
    "finished, new/old",
    "finished, old/none",
    `no mark, ${recovered.join()}`,
    `no mark, ${untouched.join()}`,
  ]);
});
