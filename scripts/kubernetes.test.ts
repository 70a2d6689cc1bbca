// `npm run task chaos:kubernetes` has the tests that need helm or a cluster.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { chartDirectory, headerOf, manifestsPath } from "./kubernetes/manifests.ts";

const read = (path: string): string => readFileSync(join(chartDirectory, path), "utf8");

test("the plain manifests are current; if not, run `npm run task gen:kubernetes`", () => {
  const text = readFileSync(manifestsPath, "utf8");
  const start = text.indexOf("---\n");
  expect(text.slice(0, start)).toBe(headerOf(text.slice(start)));
});

test("the chart has the version of the server", () => {
  const { version } = JSON.parse(read("../../../packages/server/package.json")) as {
    version: string;
  };
  expect(parse(read("Chart.yaml"))).toMatchObject({ version, appVersion: version });
});
