import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { installedDirectory, root } from "../src/checkout.ts";
import { thirdPartyLicenses } from "../src/licenses.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8");

test.each([
  ["@aws-sdk/nested-clients", /Apache License[^]+Amazon/],
  ["node-rsa", /rzcoder[^]+Permission is hereby granted[^]+Tom Wu[^]+and disclaimer\.\s*$/],
  ["@bufbuild/protobuf", /Buf Technologies[^]+Apache License[^]+Google Inc[^]+SUCH DAMAGE/],
])("the license texts of %s are found, although it has no license file", (name, text) => {
  expect(thirdPartyLicenses([installedDirectory(name)])).toMatch(text);
});

test.each([
  ["no license file", "example", {}],
  ["an empty license file", "example", { LICENSE: "\n" }],
  ["only a notice", "example", { NOTICE: "Copyright Example" }],
  ["a README that no longer has the text", "node-rsa", { "README.md": "# Node-RSA" }],
])("the build refuses a library with %s", (_, name, files: Record<string, string>) => {
  using library = mkdtempDisposableSync(join(tmpdir(), "sordini-license-"));
  const manifest = JSON.stringify({ name, version: "1.0.0", license: "MIT" });
  writeFileSync(join(library.path, "package.json"), manifest);
  for (const [file, text] of Object.entries(files)) writeFileSync(join(library.path, file), text);
  expect(() => thirdPartyLicenses([library.path])).toThrow(`${name}: its license text is missing`);
});

test("every action is pinned by its commit", () => {
  const workflows = globSync(".github/workflows/*", { cwd: root }).map(read).join("\n");
  const actions = workflows.match(/uses: [^.].*/g);
  expect(actions?.filter((action) => !/@[0-9a-f]{40} # v/.test(action))).toEqual([]);
});

test("a release publishes nothing before its audit has passed", () => {
  const { jobs } = parse(read(".github/workflows/release.yml")) as {
    jobs: Record<string, { needs?: string | string[]; environment?: string }>;
  };
  const waitsForAudit = (name: string): boolean =>
    name === "audit" || [jobs[name]?.needs ?? []].flat().some(waitsForAudit);
  const publishing = Object.keys(jobs).filter((name) => jobs[name]?.environment === "release");
  expect(publishing).not.toEqual([]);
  expect(publishing.filter(waitsForAudit)).toEqual(publishing);
});
