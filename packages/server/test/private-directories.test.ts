import fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { NodeFiles } from "@sordini/node-ports/files";
import { supports } from "@sordini/platform";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { makePrivate } from "../src/private-directories.ts";

const partition = "WW5Yn0CuTfGkTVYnAAAAAA-0";
const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
let directory: string;

beforeEach(() => {
  directory = fs.mkdtempSync(join(tmpdir(), "sordini-private-"));
  return () => {
    vi.restoreAllMocks();
    log.info.mockClear();
    fs.rmSync(directory, { recursive: true });
  };
});

/** Creates entries that everyone can read. A name that ends with a slash is a directory. */
function fill(mode: number, names: readonly string[]): void {
  fs.chmodSync(directory, mode);
  for (const name of names) {
    const path = join(directory, name);
    if (name.endsWith("/")) fs.mkdirSync(path);
    else fs.writeFileSync(path, "");
    fs.chmodSync(path, name.endsWith("/") ? 0o755 : 0o644);
  }
}

function modesOf(...names: string[]): string[] {
  return names.map((name) => (fs.statSync(join(directory, name)).mode & 0o7777).toString(8));
}

describe.runIf(supports.fileModes)("other accounts", () => {
  test("have no access to new files and directories", async () => {
    const files = new NodeFiles();
    await files.makeDirectory(join(directory, "a/b"));
    await (await files.open(join(directory, "a/b/c"), "create")).close();
    expect(modesOf("a", "a/b", "a/b/c").map((mode) => mode.at(-1))).toEqual(["0", "0", "0"]);
  });

  test.each([
    ["log", ["meta.properties", "journal-0", "checkpoint.tmp", `${partition}/`, "lost+found/"]],
    [
      "log",
      [".lock", ".lock-7-1", "__cluster_metadata-0/", "broker-101/", `${partition}.7-stray/`],
    ],
    ["metadata", ["raft-state-0", "log/", "bootstrap.json", "required-security"]],
  ])("lose their access to a %s directory with %j, but the group does not", (_, names) => {
    fill(0o775, names);
    makePrivate(directory, log);
    expect(modesOf(".")).toEqual(["770"]);
  });

  test("lose only the node's own entries of a directory that other programs use", () => {
    fill(0o755, ["journal-0", `${partition}/`, "index.html", "log/"]);
    fs.symlinkSync("index.html", join(directory, "journal-1"));
    makePrivate(directory, log);
    const modes = modesOf(".", "journal-0", partition, "index.html", "log");
    expect(modes).toEqual(["755", "640", "750", "644", "755"]);
  });

  test.each([
    { what: "a volume of another account", uid: 4711, mode: 0o777 },
    { what: "the system's temporary directory", uid: 0, mode: 0o1777 },
  ])("keep $what, without the node's entries", ({ uid, mode }) => {
    fill(mode, ["journal-0"]);
    const stats = Object.assign(fs.statSync(directory), { uid });
    vi.spyOn(fs, "statSync").mockReturnValueOnce(stats);
    makePrivate(directory, log);
    expect(modesOf(".", "journal-0")).toEqual([mode.toString(8), "640"]);
  });

  test("keep their access if the file system refuses, which is logged", () => {
    fill(0o755, []);
    vi.spyOn(fs, "chmodSync").mockImplementation(() => {
      throw Object.assign(new Error("read-only file system"), { code: "EROFS" });
    });
    makePrivate(directory, log);
    expect(log.info).toHaveBeenCalledWith(expect.any(String), {
      directory,
      reason: "read-only file system",
    });
  });
});
