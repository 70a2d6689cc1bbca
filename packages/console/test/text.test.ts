import { execFileSync } from "node:child_process";
import { cli, shellQuote, withInput } from "@sordini/base/commands";
import { supports } from "@sordini/platform";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { filterRows, sortRows } from "../src/ui/components/table-rows.ts";
import { link, matchPath } from "../src/ui/routing/links.ts";
import * as format from "../src/ui/text/format.ts";
import { parsePartitions } from "../src/ui/text/offsets.ts";

const hostileNames = [
  ...["", ".", "..", "~", "~.", "~~..", "a/b", "../..", "%2e%2e", "%", "a?b#c", "a\\b", " "],
  ...[
    "$(id)",
    "`id`",
    "'; id; '",
    "!!",
    "*",
    "=ls",
    "a\nid",
    "\u001b[201~id\r'",
    "\u202eab",
    "é😀",
    "$Default",
    "a  b\u00a0c",
  ],
];

test("a link leads back to its view, whatever the name contains", async () => {
  const roundTrip = (group: string) => {
    const { pathname } = new URL(link("group", { group }), "http://localhost");
    expect(matchPath(pathname)).toEqual({ view: "group", props: { group } });
  };
  hostileNames.forEach(roundTrip);
  await fc.assert(fc.property(fc.string({ unit: "grapheme" }), roundTrip));
});

test("other values go into the query, and short paths lead to a section's first view", () => {
  expect(link("topicMessages", { topic: "a", partition: 0, key: undefined })).toBe(
    "/ui/topics/a/messages?partition=0",
  );
  expect(matchPath("/ui/topics/100%/")).toEqual({
    view: "topicMessages",
    props: { topic: "100%" },
  });
  expect(matchPath("/ui/topics/a/b")).toBeNull();
});

test.runIf(supports.posixShell)(
  "a shell receives every name unchanged, and invisible characters are escaped",
  () => {
    const words = hostileNames.map(shellQuote).join(" ");
    const output = execFileSync("bash", ["-c", `printf '%s\\0' ${words}`], { encoding: "utf8" });
    expect(output.split("\0").slice(0, -1)).toEqual(hostileNames);
    expect(words).not.toMatch(/\p{C}|\s{2}/u);
  },
);

test.runIf(supports.posixShell)("a NUL does not shorten a name to another one", () => {
  const command = `printf %s ${shellQuote("orders\0-old")}`;
  expect(execFileSync("bash", ["-c", command], { encoding: "utf8" })).toBe("orders\\0-old");
});

test("a name or value that starts with a dash does not become a flag", () => {
  expect(cli("topic create", ["a"], { config: ["x=1", "y=2 3"], yes: true, dry: false })).toBe(
    "sordini topic create a --config x=1 --config 'y=2 3' --yes",
  );
  expect(cli("group delete", ["--all"], { by: -5 })).toBe("sordini group delete --by=-5 -- --all");
  expect(cli("config set", [{ group: "-g" }, "a=$b"])).toBe("sordini config set --group=-g 'a=$b'");
  expect(cli("config set", [{ group: "g" }, "-a"])).toBe("sordini config set --group g -- -a");
  expect(cli("consume", ["a"], { p: 0, from: "-" })).toBe("sordini consume a -p 0 --from -");
  expect(withInput("%s", cli("produce", ["a"]))).toBe("printf '%s\\n' %s | sordini produce a");
});

test.each([
  [format.formatBytes(999), "999 bytes"],
  [format.formatBytes(1536), "1.54 kB"],
  [format.formatByteRate(5 * 2 ** 30), "5.37 GB/s"],
  [format.formatRate(12_345), "12.3K/s"],
  [format.formatNumber(1_234_567), "1,234,567"],
  [format.formatDuration(0.254), "0.25 ms"],
  [format.formatDuration(1500), "1.5 s"],
  [format.formatDuration(59_999), "1 min"],
  [format.formatDuration(7_500_000), "2 h 5 min"],
  [format.formatAge(200_400), "3 min 20 s ago"],
  [format.formatTimestamp(new Date(2026, 0, 2, 3, 4, 5, 6).getTime()), "2026-01-02 03:04:05.006"],
  [format.formatTimestamp(9e15), "9000000000000000"],
  [format.formatBytes(null), "–"],
])("a value is formatted as %s", (actual, expected) => expect(actual).toBe(expected));

test("a list of partitions may have ranges and duplicates, but must be bounded", () => {
  expect(parsePartitions(" 0, 3-5 4")).toEqual([0, 3, 4, 5]);
  expect(parsePartitions("")).toEqual([]);
  for (const text of ["a", "-1", "5-3", "1-", "0-10000"]) expect(parsePartitions(text)).toBeNull();
});

test("rows sort naturally with unknown values last, and match every word of a filter", () => {
  const rows = [null, "b10", "B9", "a"];
  expect(sortRows(rows, (row) => row, false)).toEqual(["a", "B9", "b10", null]);
  expect(sortRows(rows, (row) => row, true)).toEqual(["b10", "B9", "a", null]);
  expect(filterRows(rows, String, " 9 b")).toEqual(["B9"]);
});
