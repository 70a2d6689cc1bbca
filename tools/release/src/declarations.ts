import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, type Plugin } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { failOnWarning } from "./bundle.ts";
import { installedDirectory, root, workspaceEntries } from "./checkout.ts";
import { isPeer, type Product } from "./products.ts";

/**
 * This reference defines `AsyncDisposable` regardless of the `lib` setting of the user's project.
 */
const references = '/// <reference lib="esnext.disposable" />';

/**
 * Writes one `.d.ts` file per entry of a library to `directory/lib`. tsc emits declarations for
 * every source, and the bundler keeps those that the entry exposes. Declarations and members
 * with the JSDoc tag `internal` are left out.
 */
export async function writeDeclarations(product: Product, directory: string): Promise<void> {
  const { entries } = product;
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
    external: (name) => isPeer(product, name),
    plugins: [workspaces, dts({ dtsOnly: true, generator: "oxc", tsconfig: false })],
    checks: { pluginTimings: false },
    onLog: failOnWarning,
    output: { dir: join(directory, "lib"), postBanner: references },
  });
  for (const name of Object.keys(entries)) declareEsModule(join(directory, "lib"), name);
}

/**
 * Writes the `.d.mts` file of an entry. @bufbuild/protobuf has incompatible types for `import` and
 * for `require`, so an entry that uses them is copied. It must not declare a class of its own.
 */
function declareEsModule(lib: string, name: string): void {
  const own = readFileSync(join(lib, `${name}.d.ts`), "utf8");
  const text = own.includes('from "@bufbuild/protobuf') ? own : `export * from "./${name}.js";\n`;
  writeFileSync(join(lib, `${name}.d.mts`), text);
}

function declareSources(sources: readonly string[], outDir: string): void {
  const project = {
    extends: join(root, "tsconfig.base.json"),
    files: sources.map((source) => join(root, source)),
    compilerOptions: {
      noEmit: false,
      // `npm run lint` checks the sources, and the tests of the tarballs check the result.
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      stripInternal: true,
      rootDir: root,
      outDir,
      typeRoots: [installedDirectory("@types")],
      // tsc emits no declarations for files that it resolves through node_modules.
      paths: Object.fromEntries(
        [...workspaceEntries()].map(([name, path]) => [name, [join(root, path)]]),
      ),
    },
  };
  writeFileSync(join(outDir, "tsconfig.json"), JSON.stringify(project));
  const tsc = join(installedDirectory("typescript"), "bin/tsc");
  execFileSync(process.execPath, [tsc, "--project", outDir], { stdio: "inherit" });
}
