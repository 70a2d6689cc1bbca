import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkPackage, createPackageFromTarballData } from "@arethetypeswrong/core";
import { publint } from "publint";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { installedFolder, readManifest } from "../src/checkout.ts";
import { oldestNode } from "../src/node-version.ts";
import { client, type Product, products, testing } from "../src/products.ts";
import { buildTarballs, type Tarball } from "../src/tarballs.ts";
import * as programs from "./user-programs.ts";
import { installNode, UserShell } from "./user-shell.ts";

let scratch: string;
let tarballs: Tarball[];
beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), "sordini-packed-"));
  tarballs = await buildTarballs(join(scratch, "dist"));
});
afterAll(() => rmSync(scratch, { recursive: true }));

const tarballOf = (wanted: Product) => tarballs.find(({ product }) => product === wanted)!;
const pathsOf = (...wanted: Product[]) => wanted.map((product) => tarballOf(product).path);

/** An empty project in which no install script runs: none is needed. */
function newProject(name: string, { version }: { version: string }): UserShell {
  const shell = new UserShell(join(scratch, name), { node: installNode(version, { scratch }) });
  shell.write("package.json", { allowScripts: { "classic-level": false, protobufjs: false } });
  return shell;
}

test.each(products)("$name holds what was built, and publint has no remark", async (product) => {
  const { path, files } = tarballOf(product);
  const built = /^lib\/[\w.-]+\.(js|js\.map|d\.ts|proto|binpb)$|^THIRD-PARTY-LICENSES$/;
  const others = files.filter((file) => !built.test(file));
  expect(others.sort()).toEqual(["LICENSE", "README.md", "package.json"]);
  const tarball = new Uint8Array(readFileSync(path)).buffer;
  const { messages } = await publint({ pack: { tarball }, level: "warning", strict: true });
  expect(messages).toEqual([]);
});

test.each([client, testing])("the types of $name are found by every resolver", async (product) => {
  const packed = createPackageFromTarballData(readFileSync(tarballOf(product).path));
  // The one remark that every ESM-only package gets: Node 16 could not `require` it.
  const problems = [{ kind: "CJSResolvesToESM", resolutionKind: "node16-cjs" }];
  expect(await checkPackage(packed)).toMatchObject({ types: { kind: "included" }, problems });
});

describe.each([oldestNode, "24"])("under Node %s", (version) => {
  let shell: UserShell;
  beforeAll(() => {
    shell = newProject(`user-${version}`, { version });
    const types = `@types/node@${Number.parseInt(version)}`;
    shell.quietly("npm", "install", ...pathsOf(...products), types);
  });

  test("the command tells its version", () => {
    const built = readManifest(installedFolder("sordini")).version;
    expect(shell.quietly("npx", "sordini", "--version")).toBe(`${built}\n`);
  });

  test("an ES module writes in every codec, and reads after its leader was killed", () => {
    shell.write("plain.mjs", programs.moduleProgram);
    const read = "0 none\n1 gzip\n2 snappy\n3 lz4\n4 zstd\n5 failover\n";
    expect(shell.quietly("node", "plain.mjs")).toBe(read);
  });

  test("CommonJS requires the same module, and the command reads what it wrote", () => {
    shell.write("plain.cjs", programs.commonJsProgram);
    expect(shell.quietly("node", "plain.cjs")).toBe("hello\ntrue\n");
  });

  test("strict TypeScript compiles and runs, as an ES module and as CommonJS", () => {
    shell.write("tsconfig.json", programs.strictProject);
    for (const file of programs.strictProject.files) shell.write(file, programs.typeScriptProgram);
    shell.quietly(process.execPath, join(installedFolder("typescript"), "bin/tsc"));
    expect(shell.quietly("node", "typed.mjs")).toBe("995.0\n");
    expect(shell.quietly("node", "typed.cjs")).toBe("995.0\n");
  });
});

test("the SDK needs neither of the others, and its stack traces lead to its sources", () => {
  const shell = newProject("sdk-alone", { version: "24" });
  shell.quietly("npm", "install", ...pathsOf(client));
  shell.write("wrong.cjs", 'new (require("@sordini/client").Client)({ bootstrap: "" });');
  const { stderr } = shell.run("node", "--enable-source-maps", "wrong.cjs");
  expect(stderr).toMatch(/at new Client \(.*packages\/client\/src\/client\.ts:\d+/);
});

test.each(["20", "22.14.0"])("Node %s is refused in one sentence", (version) => {
  const shell = newProject(`user-${version}`, { version });
  expect(shell.run("npm", "install", ...pathsOf(...products)).status).toBe(0);
  const found = shell.quietly("node", "--print", "process.versions.node").trim();
  const needs = `needs Node 24 or newer, or 22 from 22.15 on; this is Node ${found}.\n`;
  const refusal = { status: 1, stdout: "", stderr: `sordini ${needs}` };
  expect(shell.run("npx", "sordini", "--help")).toEqual(refusal);
  for (const { name } of [client, testing]) {
    const program = `import("${name}").catch((error) => console.log(error.message))`;
    expect(shell.quietly("node", "--eval", program)).toBe(`${name} ${needs}`);
  }
});
