import { mkdtempSync, rmSync } from "node:fs";
import { stripTypeScriptTypes } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { freePorts } from "@sordini/testing";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { readPage } from "../../../scripts/docs/pages.ts";
import { root } from "../src/checkout.ts";
import { version } from "../src/version.ts";
import * as shop from "./streams-programs.ts";
import { UserShell } from "./user-shell.ts";

// These tests install the committed files, as the install page says.

const url = `git+${pathToFileURL(root).href}`;
let scratch: string;
beforeAll(() => {
  scratch = mkdtempSync(join(tmpdir(), "sordini-git-"));
});
afterAll(() => rmSync(scratch, { recursive: true }));

function install(project: string, ...options: string[]): UserShell {
  const shell = new UserShell(join(scratch, project));
  shell.write("package.json", { type: "module" });
  shell.write(".npmrc", "allow-git=root\n");
  expect(shell.run("npm", "install", ...options, url)).toMatchObject({
    status: 0,
  });
  return shell;
}

function readmeProgram(name: string): string {
  return readPage("README.md").blocks.find(({ text }) => text.startsWith(`// ${name}\n`))!.text;
}

describe("a project that has installed from git", () => {
  let shell: UserShell;
  beforeAll(() => {
    shell = install("app");
  });

  test("runs `sordini dev` and the README's first program", async () => {
    const [port] = await freePorts(1);
    const bootstrap = `127.0.0.1:${port}`;
    const options = ["--brokers", "1", "--port", String(port)];
    await using dev = shell.start("node_modules/.bin/sordini", "dev", ...options);
    await expect.poll(dev.output).toContain("Ctrl-C stops");
    shell.write("orders.ts", readmeProgram("orders.ts").replace("127.0.0.1:9092", bootstrap));
    shell.runCleanly("npx", "--no", "--", "sordini", "-b", bootstrap, "topic", "create", "orders");
    expect(shell.runCleanly("node", "orders.ts")).toBe("pizza\n");
  });

  test("runs the README's test, which kills a broker", () => {
    shell.write("failover.test.ts", readmeProgram("failover.test.ts"));
    expect(shell.runCleanly("node", "--test", "failover.test.ts")).toMatch(/\bpass 1\n/);
  });

  test("runs a Streams app after it has added another package", () => {
    expect(shell.run("npm", "install", "zod")).toMatchObject({ status: 0 });
    shell.write("shop.mjs", stripTypeScriptTypes(shop.topology));
    shell.write("app.mts", shop.app);
    expect(shell.runCleanly("node", "app.mts")).toBe(shop.appOutput);
  });

  test("has the same packages after `npm ci`", () => {
    expect(shell.run("npm", "ci")).toMatchObject({ status: 0 });
    expect(shell.runCleanly("npx", "--no", "--", "sordini", "--version")).toBe(`${version}\n`);
    const type = shell.runCleanly("node", "--print", 'typeof require("@sordini/client").Client');
    expect(type).toBe("function\n");
  });
});

test("after an installation without scripts, the command says what is missing", () => {
  const { status, stderr } = install("unbuilt", "--ignore-scripts").run("npx", "--no", "sordini");
  expect([status, stderr]).toEqual([1, expect.stringContaining("without --ignore-scripts")]);
});
