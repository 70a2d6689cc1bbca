import { dirname, join, relative, resolve } from "node:path";
import { buildAssets } from "@sordini/console/build";
import { build, type InputOptions, type Plugin, type PreRenderedChunk } from "rolldown";
import { installedDirectory, root } from "./checkout.ts";
import { levelBinding } from "./leveldb.ts";
import { nodeVersionCheck, oldestNode } from "./node-version.ts";
import { ownFile, portability } from "./portability.ts";
import { isPeer, type Product } from "./products.ts";
import { relocation } from "./relocation.ts";

const libraryVariants = {
  // This variant of the codecs embeds its WebAssembly instead of loading a separate file.
  "@platformatic/wasm-utils$": "@platformatic/wasm-utils/bundled",
  // The bundler can drop the S3 commands that we never send only from the ES modules.
  "@aws-sdk/client-s3$": "@aws-sdk/client-s3/dist-es/index.js",
  // Otherwise `import` and `require` would each add their own copy.
  re2js$: join(installedDirectory("re2js"), "build/index.cjs"),
};

/**
 * Writes a product's JavaScript and source maps to `directory/lib`. Dynamic imports become separate
 * chunks. Returns the paths of all bundled modules, and rejects on any warning.
 */
export async function bundle(product: Product, directory: string): Promise<string[]> {
  const isProgram = product.kind === "program";
  const consoleModules: string[] = [];
  const { output } = await build({
    cwd: root,
    input: product.entries,
    platform: "node",
    tsconfig: false,
    external: (name) => isPeer(product, name) || name === "./code-cache.js",
    makeAbsoluteExternalsRelative: false,
    resolve: { alias: libraryVariants },
    transform: {
      target: `node${oldestNode}`,
      // Libraries only pass this URL to `createRequire`, which also takes a path.
      define: isProgram ? {} : { "import.meta.url": ownFile },
    },
    plugins: [
      stubModules(product),
      prebuiltConsole(consoleModules),
      levelBinding(product),
      relocation(),
      isProgram ? [] : portability(nodeVersionCheck(product)),
    ],
    // This optimization warns if a package is imported both statically and dynamically.
    experimental: { chunkOptimization: { avoidRedundantChunkLoads: !isProgram } },
    checks: { pluginTimings: false, ineffectiveDynamicImport: false },
    onLog: failOnWarning,
    output: {
      dir: join(directory, "lib"),
      // A program's bytecode cache needs `vm.Script`, and Jest needs a flag for ES modules.
      format: "cjs",
      entryFileNames: isProgram ? "[name]-main.js" : "[name].js",
      dynamicImportInCjs: false,
      strict: true,
      assetFileNames: "[name]-[hash][extname]",
      // The names have no hashes, because after an upgrade Deno reuses the cached bytecode of a
      // file whose length is unchanged, and would load the old names.
      chunkFileNames: (chunk) => `${chunkName(chunk)}-chunk.js`,
      banner: ({ isEntry }) => (isEntry && !isProgram ? nodeVersionCheck(product) : ""),
      // Node keeps a module's source in memory, at two bytes per character unless it is all
      // Latin-1. Names and line breaks are preserved for stack traces.
      minify: {
        compress: false,
        mangle: false,
        codegen: { asciiOnly: true, removeWhitespace: false },
      },
      // A chunk exports getters. If several chunks have the same names, such as "a" and "b", V8
      // turns their `exports` into dictionaries, and cannot inline any call between chunks.
      minifyInternalExports: false,
      comments: !isProgram,
      sourcemap: true,
      sourcemapExcludeSources: isProgram,
      // Relative paths make the output independent of where the checkout is.
      sourcemapPathTransform: (source, map) => relative(root, resolve(dirname(map), source)),
    },
  });
  const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
  return [...modules, ...consoleModules];
}

/** Turns warnings into errors, because the bundler only warns about an unresolved import. */
export const failOnWarning: NonNullable<InputOptions["onLog"]> = (level, log, handle) =>
  handle(level === "warn" ? "error" : level, log);

function stubModules({ stubs }: Product): Plugin {
  const texts = new Map(Object.entries(stubs).map(([path, text]) => [join(root, path), text]));
  return { name: "stub-modules", load: (id) => texts.get(id) ?? null };
}

/** Replaces the console's build step by its result. Adds the page's modules to `modules`. */
function prebuiltConsole(modules: string[]): Plugin {
  return {
    name: "prebuilt-console",
    async load(id) {
      if (id !== join(root, "packages/console/src/assets/build.ts")) return null;
      const assets = await buildAssets((path) => modules.push(path));
      return `export const buildAssets = async () => (${JSON.stringify(assets)});`;
    },
  };
}

/** Names a chunk after its package instead of `src`, which makes stack traces readable. */
function chunkName({ name, moduleIds }: PreRenderedChunk): string {
  if (name !== "src") return name;
  return /([\w-]+)(?:[\\/]build)?[\\/]src[\\/]index\./.exec(moduleIds.at(-1) ?? "")?.[1] ?? name;
}
