import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, type Plugin } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { failOnWarning } from "./bundle.ts";
import { installedFolder, root, workspaceEntries } from "./checkout.ts";
import type { Product } from "./products.ts";

/** So that `AsyncDisposable` is known whatever `lib` the user's project names. */
const references = '/// <reference lib="esnext.disposable" />';

/**
 * Writes one `.d.ts` for each entry of a library to `folder/lib`: tsc declares every source, and
 * the bundler keeps what the entry exposes. Rejects on a type error.
 */
export async function writeDeclarations({ entries }: Product, folder: string): Promise<void> {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "sordini-declarations-"));
  declareSources(Object.values(entries), scratch.path);
  const declared = (source: string): string => join(scratch.path, source.replace(/ts$/, "d.ts"));
  const sources = workspaceEntries();
  const workspaces: Plugin = {
    name: "workspaces",
    resolveId: {
      order: "pre",
      handler(name) {
        const source = sources.get(name);
        return source === undefined ? null : declared(source);
      },
    },
  };
  await build({
    cwd: scratch.path,
    input: Object.fromEntries(
      Object.entries(entries).map(([name, path]) => [name, declared(path)]),
    ),
    platform: "node",
    plugins: [workspaces, dts({ dtsOnly: true, generator: "oxc", tsconfig: false })],
    checks: { pluginTimings: false },
    onLog: failOnWarning,
    output: { dir: join(folder, "lib"), postBanner: references },
  });
}

function declareSources(sources: readonly string[], outDir: string): void {
  const project = {
    extends: join(root, "tsconfig.base.json"),
    files: sources.map((source) => join(root, source)),
    compilerOptions: {
      noEmit: false,
      declaration: true,
      emitDeclarationOnly: true,
      stripInternal: true,
      rootDir: root,
      outDir,
      typeRoots: [installedFolder("@types")],
      // What tsc finds by way of node_modules it takes for a library, and does not declare.
      paths: Object.fromEntries(
        [...workspaceEntries()].map(([name, path]) => [name, [join(root, path)]]),
      ),
    },
  };
  writeFileSync(join(outDir, "tsconfig.json"), JSON.stringify(project));
  const tsc = join(installedFolder("typescript"), "bin/tsc");
  execFileSync(process.execPath, [tsc, "--project", outDir], { stdio: "inherit" });
}
