import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkPackage, createPackageFromTarballData } from "@arethetypeswrong/core";
import { publint } from "publint";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { installedDirectory, readManifest } from "../src/checkout.ts";
import { oldestNode } from "../src/node-version.ts";
import { client, type Product, products, streams, testing } from "../src/products.ts";
import * as shop from "./streams-programs.ts";
import * as programs from "./user-programs.ts";
import { installNode, UserShell } from "./user-shell.ts";

const tarballs = inject("tarballs");
let scratch: string;
beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), "sordini-packed-"));
});
afterAll(() => rmSync(scratch, { recursive: true }));

const tsc = join(installedDirectory("typescript"), "bin/tsc");
const tarballOf = (wanted: Product) =>
  tarballs.find(({ product }) => product.name === wanted.name)!;
const pathsOf = (...wanted: Product[]) => wanted.map((product) => tarballOf(product).path);

/** Creates an empty project. It allows no install scripts, so npm would warn about one. */
function newProject(name: string, { version }: { version: string }): UserShell {
  const shell = new UserShell(join(scratch, name), { node: installNode(version, { scratch }) });
  shell.write("package.json", {});
  return shell;
}

test.each(products)("$name contains only built files and passes publint", async (product) => {
  const { path, files } = tarballOf(product);
  const built = /^lib\/[\w.-]+\.(m?js|js\.map|d\.m?ts|proto|binpb)$|^THIRD-PARTY-LICENSES$/;
  const others = files.filter((file) => !built.test(file) && !file.startsWith("leveldb/"));
  expect(others.sort()).toEqual(["LICENSE", "README.md", "package.json", "sbom.cdx.json"]);
  const tarball = new Uint8Array(readFileSync(path)).buffer;
  const { messages } = await publint({ pack: { tarball }, level: "warning", strict: true });
  expect(messages).toEqual([]);
});

test.each([client, streams, testing])(
  "the types of $name are found by every resolver",
  async (product) => {
    const packed = createPackageFromTarballData(readFileSync(tarballOf(product).path));
    expect(await checkPackage(packed)).toMatchObject({ types: { kind: "included" }, problems: [] });
  },
);

// All other tests run on the pinned Node, so the oldest supported version finds the most.
const versions = inject("tier") === "nightly" ? [oldestNode, "26"] : [oldestNode];

describe.each(versions)("on Node %s", (version) => {
  let shell: UserShell;
  beforeAll(() => {
    shell = newProject(`user-${version}`, { version });
    const types = `@types/node@${Number.parseInt(version)}`;
    shell.runCleanly("npm", "install", ...pathsOf(...products), types, "@bufbuild/protobuf", "zod");
  });

  test("the CLI prints its version", () => {
    const built = readManifest(installedDirectory("sordini")).version;
    expect(shell.runCleanly("npx", "sordini", "--version")).toBe(`${built}\n`);
  });

  test("an ES module produces with every codec and consumes after a leader failover", () => {
    shell.write("plain.mjs", programs.moduleProgram);
    const read = "0 none\n1 gzip\n2 snappy\n3 lz4\n4 zstd\n5 failover\n";
    expect(shell.runCleanly("node", "plain.mjs")).toBe(read);
  });

  test("CommonJS loads the same module, and the CLI reads what it produced", () => {
    shell.write("plain.cjs", programs.commonJsProgram);
    expect(shell.runCleanly("node", "plain.cjs")).toBe("hello\ntrue\n");
  });

  test("the CLI mirrors a topic from another cluster", () => {
    shell.write("mirror.mjs", programs.mirrorProgram);
    expect(shell.runCleanly("node", "mirror.mjs")).toBe("0 viola\n1 cello\n");
  });

  test("a secure cluster serves a new user, and the CLI creates certificates", () => {
    shell.write("secure.mjs", programs.secureProgram);
    expect(shell.runCleanly("node", "secure.mjs")).toBe("0\nUser:CN=bob\n");
  });

  test("the serdes are typed, share the SDK's errors, and the CLI decodes their records", () => {
    shell.write("tsconfig.json", { ...programs.strictProject, files: ["serdes.mts"] });
    shell.write("serdes.mts", programs.serdesProgram);
    shell.runCleanly(process.execPath, tsc);
    const printed = 'true\n{"id":7}\n{"id":8}\n"9s"\n\n';
    expect(shell.runCleanly("node", "serdes.mjs")).toBe(printed);
  });

  test("strict TypeScript compiles and runs, as an ES module and as CommonJS", () => {
    shell.write("tsconfig.json", programs.strictProject);
    for (const file of programs.strictProject.files) shell.write(file, programs.typeScriptProgram);
    shell.runCleanly(process.execPath, tsc);
    expect(shell.runCleanly("node", "typed.mjs")).toBe("995.0\n");
    expect(shell.runCleanly("node", "typed.cjs")).toBe("995.0\n");
  });

  test("a topology runs in the test driver and in an instance, and the CLI resets it", () => {
    const files = { "shop.mts": shop.topology, "driver.mts": shop.driver, "app.mts": shop.app };
    shell.write("tsconfig.json", { ...programs.strictProject, files: Object.keys(files) });
    for (const [name, text] of Object.entries(files)) shell.write(name, text);
    shell.runCleanly(process.execPath, tsc);
    expect(shell.runCleanly("node", "driver.mjs")).toBe(shop.driverOutput);
    expect(shell.runCleanly("node", "app.mjs")).toBe(shop.appOutput);
  });

  test("dev --sample runs its app, and the CLI looks up a key in it", () => {
    shell.write("sample.mjs", shop.sample);
    expect(shell.runCleanly("node", "sample.mjs")).toContain("San Francisco");
  });
});

const nestVersions = inject("tier") === "nightly" ? [10, 11, 12] : [12];

test.each(nestVersions)("NestJS %i and OpenTelemetry work in both module systems", (major) => {
  const shell = newProject(`nest-${major}`, { version: oldestNode });
  const libraries = [
    `@nestjs/common@${major}`,
    `@nestjs/core@${major}`,
    `@nestjs/microservices@${major}`,
    "@opentelemetry/instrumentation@0.203",
    "@opentelemetry/sdk-trace-node@2",
    "@types/node@26",
  ];
  // Nest 10 has an install script, about which npm would warn.
  shell.runCleanly("npm", "install", "--ignore-scripts", ...pathsOf(...products), ...libraries);
  const { files, compilerOptions } = programs.strictProject;
  const forNest = { experimentalDecorators: true, emitDecoratorMetadata: true, skipLibCheck: true };
  shell.write("tsconfig.json", { files, compilerOptions: { ...compilerOptions, ...forNest } });
  for (const file of files) shell.write(file, programs.frameworksProgram);
  shell.runCleanly(process.execPath, tsc);
  for (const file of ["typed.mjs", "typed.cjs"]) {
    expect(shell.runCleanly("node", file)).toBe("violin\nVIOLA\nsend orders\nprocess orders\n");
  }
});

test("the SDK can be installed alone, and its stack traces point to its sources", () => {
  const shell = newProject("sdk-alone", { version: "26" });
  shell.runCleanly("npm", "install", ...pathsOf(client));
  shell.write("wrong.cjs", 'new (require("@sordini/client").Client)({ bootstrap: "" });');
  const { stderr } = shell.run("node", "--enable-source-maps", "wrong.cjs");
  expect(stderr).toMatch(/at new Client \(.*packages\/client\/src\/api\/client\.ts:\d+/);
  const load = (entry: string) => shell.run("node", "--eval", `require("${client.name}/${entry}")`);
  expect(["avro", "json-schema", "postgres"].map((entry) => load(entry).status)).toEqual([0, 0, 0]);
  expect(load("protobuf").stderr).toContain("Cannot find module '@bufbuild/protobuf'");
});

test("Streams needs only the SDK, checks sinks, and its test driver works without LevelDB", () => {
  const shell = newProject("streams-alone", { version: "26" });
  shell.runCleanly("npm", "install", ...pathsOf(client, streams), "@types/node@26", "zod");
  shell.write("tsconfig.json", { ...programs.strictProject, files: ["driver.mts"] });
  shell.write("driver.mts", shop.driver);
  shell.write("shop.mts", shop.topology.replace(".to(totals)", ".to(customers)"));
  expect(shell.run(process.execPath, tsc).stdout).toMatch(/^shop\.mts.*error TS2345.*customers/);
  shell.write("shop.mts", shop.topology);
  shell.runCleanly(process.execPath, tsc);
  rmSync(join(scratch, "streams-alone/node_modules/@sordini/streams/leveldb"), { recursive: true });
  expect(shell.runCleanly("node", "driver.mjs")).toBe(shop.driverOutput);
  const { stderr } = shell.run("node", "--eval", `require("${streams.name}/internal")`);
  expect(stderr).toContain("ERR_PACKAGE_PATH_NOT_EXPORTED");
});

test.each(["20", "24"])("Node %s is rejected with a one-line message", (version) => {
  const shell = newProject(`user-${version}`, { version });
  expect(shell.run("npm", "install", ...pathsOf(...products)).status).toBe(0);
  const found = shell.runCleanly("node", "--print", "process.versions.node").trim();
  const needs = `requires Node 26 or newer; this is Node ${found}.\n`;
  const rejection = { status: 1, stdout: "", stderr: `sordini ${needs}` };
  expect(shell.run("npx", "sordini", "--help")).toEqual(rejection);
  for (const { name } of [client, testing]) {
    const program = `import("${name}").catch((error) => console.log(error.message))`;
    expect(shell.runCleanly("node", "--eval", program)).toBe(`${name} ${needs}`);
  }
});
