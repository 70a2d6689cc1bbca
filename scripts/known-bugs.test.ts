import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";

// These tests check that the tests named in docs/known-bugs.md exist.

const root = join(import.meta.dirname, "..");
const bugCount = 56;

interface Row {
  /** For example `B7`, or `I31` for an invariant. */
  readonly bug: string;
  readonly where: string;
}

/** A golden script, or a test file and the title of one of its tests. */
interface Reference {
  readonly path: string;
  readonly title: string | null;
}

const allRows = rowsOf(readFileSync(join(root, "docs/known-bugs.md"), "utf8"));
const rows = allRows.filter(({ bug }) => bug.startsWith("B"));

function rowsOf(text: string): Row[] {
  return [...text.matchAll(/^\| ([BI]\d+) \|[^|]+\|([^|]+)\|$/gm)].map(([, bug, where]) => ({
    bug: bug as string,
    where: (where as string).trim(),
  }));
}

function referencesOf({ where }: Row): Reference[] {
  return [...where.matchAll(/`([^`]+)`(?: "([^"]+)")?/g)].map(([, path, title]) => ({
    path: path as string,
    title: title ?? null,
  }));
}

/** Returns an error message, or null if the reference is a test of `bug`. */
function problemOf(bug: string, { path, title }: Reference): string | null {
  if (!existsSync(join(root, path))) return `${bug}: ${path} does not exist`;
  const source = readFileSync(join(root, path), "utf8");
  if (!namesBug(source, bug) && !isNamedAfter(path, bug))
    return `${bug}: ${path} does not mention it`;
  if (title !== null && !source.includes(`"${title}"`)) return `${bug}: ${path} lacks "${title}"`;
  const isScript = path.includes("/testdata/");
  return isScript || title !== null ? null : `${bug}: ${path} needs the name of a test`;
}

function namesBug(text: string, bug: string): boolean {
  return new RegExp(`\\b${bug}\\b`).test(text);
}

/** For B7, both `B7-dirty-end.txt` and `b07-dirty-end.txt` match. */
function isNamedAfter(path: string, bug: string): boolean {
  return new RegExp(`^b0*${bug.slice(1)}-`, "i").test(basename(path));
}

/** Returns true if a test is named after the bug, or the row explains why it cannot arise. */
function isCovered(row: Row): boolean {
  const isNamed = ({ path, title }: Reference): boolean =>
    isNamedAfter(path, row.bug) || (title !== null && namesBug(title, row.bug));
  return row.where.startsWith("Cannot arise: ") || referencesOf(row).some(isNamed);
}

describe("known bugs", () => {
  test("each has one row, in order", () => {
    const expected = Array.from({ length: bugCount }, (_, index) => `B${index + 1}`);
    expect(rows.map(({ bug }) => bug)).toEqual(expected);
  });

  test("every referenced test exists and mentions the bug", () => {
    const problems = allRows.flatMap((row) =>
      referencesOf(row).flatMap((reference) => problemOf(row.bug, reference) ?? []),
    );
    expect(problems).toEqual([]);
  });

  test("each bug has a test named after it, or cannot arise", () => {
    expect(rows.filter((row) => !isCovered(row)).map(({ bug }) => bug)).toEqual([]);
  });

  test("a row with wrong references is reported", () => {
    const [row] = rowsOf(
      "| B7 | a bug | `packages/raft/testdata/B8-entries-exist.txt`, `packages/none/x.txt` |",
    );
    expect(row).toBeDefined();
    const found = referencesOf(row as Row).map((reference) => problemOf("B7", reference));
    expect(found).toEqual([
      "B7: packages/raft/testdata/B8-entries-exist.txt does not mention it",
      "B7: packages/none/x.txt does not exist",
    ]);
    expect(isCovered(row as Row)).toBe(false);
  });
});
