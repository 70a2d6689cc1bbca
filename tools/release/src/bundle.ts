import { basename, dirname, join, relative, resolve } from "node:path";
import { build, type InputOptions, type Plugin, type PreRenderedChunk } from "rolldown";
import { root } from "./checkout.ts";
import { nodeVersionCheck, oldestNode } from "./node-version.ts";
import type { Product } from "./products.ts";
import { relocation } from "./relocation.ts";

/**
 * Writes a product's JavaScript and source maps to `folder/lib`. What the sources load on demand
 * stays a file of its own. Resolves to the paths of all modules that went in; rejects on a warning.
 */
export async function bundle(product: Product, folder: string): Promise<string[]> {
  const isProgram = product.kind === "program";
  const { output } = await build({
    cwd: root,
    input: product.entries,
    platform: "node",
    tsconfig: false,
    // Of classic-level only the file that finds its binary stays outside: see `levelBinding`.
    external: [
      ...product.dependencies.filter((name) => name !== "classic-level"),
      "./code-cache.js",
    ],
    makeAbsoluteExternalsRelative: false,
    // The same codecs, with their WebAssembly inside instead of in a file beside them.
    resolve: { alias: { "@platformatic/wasm-utils$": "@platformatic/wasm-utils/bundled" } },
    transform: { target: `node${oldestNode}` },
    plugins: [leaveOut(product), levelBinding(), relocation()],
    // That pass gives up with a warning where a package is imported both at once and on demand.
    experimental: { chunkOptimization: { avoidRedundantChunkLoads: !isProgram } },
    checks: { pluginTimings: false, ineffectiveDynamicImport: false },
    onLog: failOnWarning,
    output: {
      dir: join(folder, "lib"),
      // A program is entered by its launcher, whose cache of bytecode V8 offers for scripts only.
      format: isProgram ? "cjs" : "esm",
      entryFileNames: isProgram ? "[name]-main.js" : "[name].js",
      dynamicImportInCjs: false,
      strict: isProgram,
      assetFileNames: "[name]-[hash][extname]",
      chunkFileNames: (chunk) => `${chunkName(chunk)}-[hash].js`,
      banner: ({ isEntry }) => (isEntry && !isProgram ? nodeVersionCheck(product) : ""),
      // Node keeps a module's text in memory, at two bytes a character unless all are Latin-1.
      // Names and lines stay, for stack traces.
      minify: {
        compress: false,
        mangle: false,
        codegen: { asciiOnly: true, removeWhitespace: false },
      },
      comments: !isProgram,
      sourcemap: true,
      sourcemapExcludeSources: isProgram,
      // The same bytes wherever the checkout and the output are.
      sourcemapPathTransform: (source, map) => relative(root, resolve(dirname(map), source)),
    },
  });
  return output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
}

/** An import that cannot be resolved is only a warning to the bundler. */
export const failOnWarning: NonNullable<InputOptions["onLog"]> = (level, log, handle) =>
  handle(level === "warn" ? "error" : level, log);

function leaveOut({ leftOut }: Product): Plugin {
  const texts = new Map(Object.entries(leftOut).map(([path, text]) => [join(root, path), text]));
  return { name: "leave-out", load: (id) => texts.get(id) ?? null };
}

/** `storage` rather than `src`, for whoever reads a stack trace. */
function chunkName({ name, moduleIds }: PreRenderedChunk): string {
  if (name !== "src") return name;
  return /([\w-]+)(?:[\\/]build)?[\\/]src[\\/]index\./.exec(moduleIds.at(-1) ?? "")?.[1] ?? name;
}

function levelBinding(): Plugin {
  return {
    name: "level-binding",
    resolveId: (source, importer) =>
      source === "./binding" && basename(dirname(importer ?? "")) === "classic-level"
        ? { id: "classic-level/binding.js", external: true }
        : null,
  };
}
