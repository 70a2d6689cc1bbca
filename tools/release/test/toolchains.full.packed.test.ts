// The matrix of docs/start/toolchains.md. The full tier runs only the tests without `nightly`.
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { oldestNode } from "../src/node-version.ts";
import { startRecordingRegistry } from "./recording-registry.ts";
import { projectFiles } from "./toolchain-programs.ts";
import { installNode, UserShell } from "./user-shell.ts";

/** The npm package of each tool, and the name of its command. */
const tools = {
  Jest: ["jest@30.5.2", "jest"],
  esbuild: ["esbuild@0.28.2", "esbuild"],
  "pnpm 10": ["pnpm@10.34.10", "pnpm"],
  "pnpm 12": ["pnpm@12.31.0", "pnpm"],
  "Yarn 1": ["yarn@1.22.22", "yarn"],
  "Yarn 4": ["@yarnpkg/cli-dist@4.19.0", "yarn"],
  Bun: ["bun@1.5.0", "bun"],
  Deno: ["deno@2.9.6", "deno"],
} as const;

const nightly = <const Case>(...cases: Case[]) => (inject("tier") === "nightly" ? cases : []);

const tarballs = inject("tarballs");
let scratch: string;
let cluster: Cluster;
/** The project into which npm has installed all packages. */
let project: UserShell;

beforeAll(async () => {
  scratch = mkdtempSync(join(tmpdir(), "sordini-toolchains-"));
  project = await install("npm", { command: "npm" });
  cluster = await startCluster({ brokers: 1 });
  await project.runInBackground(
    "npx",
    "sordini",
    "-b",
    cluster.bootstrap,
    "topic",
    "create",
    "cli",
  );
});
afterAll(async () => {
  await cluster?.close();
  rmSync(scratch, { recursive: true });
});

const installedTools = new Set<string>();

/** Installs a tool outside the user's project, and returns the path of its command. */
function tool(name: keyof typeof tools): string {
  const [specifier, command] = tools[name];
  const directory = join(scratch, "tools", name);
  if (!installedTools.has(name)) {
    const shell = new UserShell(directory);
    shell.write("package.json", { allowScripts: { [command]: true } });
    const installed = shell.run("npm", "install", "--prefer-offline", "--no-audit", specifier);
    if (installed.status !== 0) throw new Error(`Cannot install ${name}: ${installed.stderr}`);
    installedTools.add(name);
  }
  return join(directory, "node_modules/.bin", command);
}

/** Creates a project from the tarballs, and checks that the registry is not asked for our names. */
async function install(
  name: string,
  { command, only }: { command: string; only?: readonly string[] },
): Promise<UserShell> {
  const shell = new UserShell(join(scratch, name));
  // Jest runs in the project of npm. Yarn 4 resolves imports only in an ES module project.
  const type = command === "npm" ? "commonjs" : "module";
  shell.write("package.json", { name: "app", private: true, type });
  const upstream = shell.runCleanly("npm", "config", "get", "registry").trim();
  const registry = await startRecordingRegistry(upstream);
  try {
    shell.write(".npmrc", `registry=${registry.url}\naudit=false\n`);
    shell.write(".yarnrc", `registry "${registry.url}"\n`);
    shell.write(".yarnrc.yml", {
      npmRegistryServer: registry.url,
      unsafeHttpWhitelist: ["127.0.0.1"],
      enableTelemetry: false,
    });
    const wanted = tarballs.filter(({ product }) => only?.includes(product.directory) ?? true);
    const paths = wanted.map(({ product, path }) => {
      const copy = `./vendor/${product.directory}.tgz`;
      cpSync(path, join(scratch, name, copy));
      return copy;
    });
    await shell.runInBackground(command, "add", ...paths, "ms");
    // The unrelated package proves that the package manager uses this registry.
    expect(registry.paths).toContain("/ms");
    expect(registry.paths.filter((path) => path.includes("sordini"))).toEqual([]);
  } finally {
    registry.close();
  }
  for (const [file, text] of Object.entries(projectFiles)) shell.write(file, text);
  return shell;
}

function checkCli(shell: UserShell, command: string, ...args: string[]): void {
  const topics = shell.runCleanly(command, ...args, "-b", cluster.bootstrap, "topic", "list");
  expect(topics).toMatch(/^cli\b/m);
}

describe.each([oldestNode, ...nightly("26")])("on Node %s", (version) => {
  let node: string;
  beforeAll(() => void (node = installNode(version, { scratch })));

  const bundle = (entry: string, format: string, outfile: string): void => {
    const flags = ["--bundle", "--platform=node", `--format=${format}`, "--log-level=warning"];
    project.runCleanly(tool("esbuild"), entry, ...flags, `--outfile=${outfile}`);
  };
  const esm = { format: "esm", file: "bundle.mjs" };
  const cjs = { format: "cjs", file: "bundle.cjs" };

  test("Jest runs the scenario without flags or configuration", () => {
    const { status, stderr } = project.run(node, tool("Jest"));
    expect({ status, stderr }).toEqual({ status: 0, stderr: expect.stringContaining("1 passed") });
    expect(stderr).not.toMatch(/did not exit|torn down|Warning/);
  });

  test.each(nightly("app.cjs", "app.mjs"))("%s runs the scenario", (file) => {
    expect(project.runCleanly(node, file)).toBe("passed\n");
  });

  test.each(nightly(esm, cjs))("a bundle in $format runs the scenario", ({ format, file }) => {
    bundle("app.mjs", format, `out/${file}`);
    expect(project.runCleanly(node, `out/${file}`)).toBe("passed\n");
  });

  test.each([esm, ...nightly(cjs)])(
    "a deployed bundle in $format needs nothing for the SDK, and classic-level for Streams",
    ({ format, file }) => {
      const name = `deployed-${format}-${Number.parseInt(version)}`;
      const deployed = new UserShell(join(scratch, name), { node });
      bundle("service.mjs", format, join(scratch, name, file));
      const run = (topic: string) => deployed.runCleanly(node, file, cluster.bootstrap, topic);
      const output = run(`${name}-a`);
      expect(output).toMatch(/^0\nCannot load LevelDB.*"npm install classic-level@3"/);
      // A view without a stateDir gets as far as looking for the app, which could not start.
      expect(output).toMatch(/\nMISSING_TOPIC\n$/);
      deployed.write("package.json", { allowScripts: { "classic-level": false } });
      deployed.runCleanly("npm", "install", "classic-level@3");
      expect(run(`${name}-b`)).toBe("0\n");
    },
  );

  test("Streams finds LevelDB in a bundle with a false __filename, as Next.js makes one", () => {
    const flags = ["--bundle", "--platform=node", "--log-level=warning", "--outfile=out/next.cjs"];
    project.runCleanly(
      tool("esbuild"),
      "service.mjs",
      ...flags,
      '--define:__filename="/ROOT/a.js"',
    );
    const topic = `next-${Number.parseInt(version)}`;
    expect(project.runCleanly(node, "out/next.cjs", cluster.bootstrap, topic)).toBe("0\n");
  });
});

test("npm does not look up a missing peer, and the error names it", async () => {
  const shell = await install("npm-partial", { command: "npm", only: ["streams", "testing"] });
  const load = (name: string) => shell.run("node", "--eval", `require("@sordini/${name}")`).stderr;
  expect(load("testing")).toContain('cannot find the package "sordini"');
  expect(load("streams")).toContain("Cannot find module '@sordini/client'");
});

test.each(
  nightly(
    { name: "pnpm 10", exec: ["exec"] },
    { name: "pnpm 12", exec: ["exec"] },
    { name: "Yarn 1", exec: ["--silent"] },
    { name: "Yarn 4", exec: ["exec"] },
  ),
)("$name installs the packages, and runs the scenario and the CLI", async ({ name, exec }) => {
  const command = tool(name);
  await install(`${name} partial`, { command, only: ["streams", "testing"] });
  const shell = await install(name, { command });
  expect(shell.runCleanly(command, ...exec, "node", "app.mjs")).toBe("passed\n");
  checkCli(shell, command, ...exec, "sordini");
});

test.each(nightly("Bun"))("%s installs the packages, and runs them", async (name) => {
  const command = tool(name);
  await install("bun-partial", { command, only: ["streams", "testing"] });
  const shell = await install("bun", { command });
  expect(shell.runCleanly(command, "app.mjs")).toBe("passed\n");
  expect(shell.runCleanly(command, "failover.mjs")).toBe("passed\n");
  checkCli(shell, command, "run", "--bun", "sordini");
});

test.each(nightly("Deno"))("%s runs the packages that npm has installed", (name) => {
  // With these variables, glibc overwrites freed memory, so a use after free crashes reliably.
  const deno = ["MALLOC_PERTURB_=165", "GLIBC_TUNABLES=glibc.malloc.tcache_count=0", tool(name)];
  expect(project.runCleanly("env", ...deno, "run", "-A", "app.mjs")).toBe("passed\n");
  expect(project.runCleanly("env", ...deno, "run", "-A", "failover.mjs")).toBe("passed\n");
  checkCli(project, tool(name), "run", "-A", "node_modules/sordini/lib/sordini.js");
});
