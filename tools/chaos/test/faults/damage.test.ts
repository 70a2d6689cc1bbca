import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Chance } from "@sordini/toolkit/chance";
import { afterAll, expect, test } from "vitest";
import { corruptFile } from "../../src/faults/damage.ts";

const root = mkdtempSync(join(tmpdir(), "sordini-damage-"));
afterAll(() => rmSync(root, { recursive: true }));

function directory(name: string): string {
  const path = join(root, name);
  mkdirSync(path);
  return path;
}

test("a directory without logs is left alone", () => {
  expect(
    corruptFile({ dataDirectory: directory("empty"), preferred: [] }, new Chance(1)),
  ).toBeNull();
});

test("exactly one file is corrupted, and the result describes how", () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 30; seed++) {
    const data = directory(`logs-${seed}`);
    const log = join(data, "1QIpU6-e93tX89NQYdsRvA-2");
    mkdirSync(log);
    const paths = ["log", "index"].map((type) => join(log, `00000000000000000000.${type}`));
    for (const path of paths) writeFileSync(path, new Uint8Array(100));
    const what =
      corruptFile({ dataDirectory: data, preferred: [2] }, new Chance(seed)) ?? "nothing";
    const corrupted = paths.filter((path) => textOf(path) !== "\0".repeat(100));
    const types = corrupted.map((path) => path.split(".").at(-1));
    seen.add(`${types.join(",")}: ${/bit flipped|truncated|removed/.exec(what)?.[0]}`);
  }
  expect([...seen].toSorted()).toEqual(["index: removed", "log: bit flipped", "log: truncated"]);
});

test("bits are flipped only in partitions for which the node is the preferred leader", () => {
  const data = directory("follower");
  const log = join(data, "1QIpU6-e93tX89NQYdsRvA-2");
  mkdirSync(log);
  for (let seed = 0; seed < 20; seed++) {
    writeFileSync(join(log, "00000000000000000000.log"), new Uint8Array(100));
    expect(corruptFile({ dataDirectory: data, preferred: [0, 1] }, new Chance(seed))).toContain(
      "truncated",
    );
  }
});

/** Returns the content of a file, or null if it was deleted. */
function textOf(path: string): string | null {
  return existsSync(path) ? readFileSync(path, "latin1") : null;
}
