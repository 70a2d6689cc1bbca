// Code that finds a file by where it lies itself is wrong once it is bundled. Each such place is
// listed here. One of ours that is not listed fails the build, rather than a user's first large
// compressed batch.
import { readFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import type { Plugin, PluginContext } from "rolldown";

/** No replacement has a line break, so the lines of source maps stay true. */
interface Rewrite {
  readonly pattern: RegExp;
  /** `file` is the pattern's first group, as a path from the module in which it was found. */
  readonly replace: (file: string, context: PluginContext) => string;
}

const ownRewrites: readonly Rewrite[] = [
  {
    pattern: /new URL\("(\.\/[^"]+)", import\.meta\.url\)/g,
    replace: (file, context) => `new URL("./${emit(file, context)}", import.meta.url)`,
  },
  {
    // lib/ is as deep in a built package as src/ is in a workspace.
    pattern: /new URL\("(\.\.\/package\.json)", import\.meta\.url\)/g,
    replace: () => `new URL("../package.json", import.meta.url)`,
  },
  {
    pattern: /createRequire\(import\.meta\.url\)\.resolve\("(@sordini\/server\/main)"\)/g,
    replace: () => `createRequire(import.meta.url).resolve("sordini/server")`,
  },
  // The bundler follows the global `require`, and still evaluates the module on first use.
  { pattern: /const (require) = createRequire\(import\.meta\.url\);/g, replace: () => "" },
];

const reflectionRewrite: Rewrite = {
  pattern: /path\.join\(__dirname, '([^']+)'\)/g,
  replace: (file, context) => `path.join(import.meta.dirname, "${emit(file, context)}")`,
};

/** Rewrites those places, and puts the files that they name beside the bundle. */
export function relocation(): Plugin {
  return {
    name: "relocation",
    transform: {
      filter: { code: /import\.meta|__dirname/ },
      handler(source, id) {
        const isOurs = isAbsolute(id) && !id.includes("node_modules");
        if (!isOurs && !/@grpc[\\/]reflection/.test(id)) return null;
        const rewrites = isOurs ? ownRewrites : [reflectionRewrite];
        const rest = rewrites.reduce((text, { pattern }) => text.replaceAll(pattern, ""), source);
        const unknown = /.*(import\.meta|__dirname).*/.exec(rest)?.[0].trim();
        if (unknown !== undefined) {
          this.error(`${id}: \`${unknown}\` would be wrong in a bundle: list it in relocation.ts`);
        }
        let code = source;
        for (const { pattern, replace } of rewrites) {
          code = code.replaceAll(pattern, (_, path: string) =>
            replace(join(dirname(id), path), this),
          );
        }
        return { code, map: null };
      },
    },
  };
}

/** A source is the entry of a thread or a process, anything else is data. Returns its new name. */
function emit(file: string, context: PluginContext): string {
  if (!/\.[jt]s$/.test(file)) {
    const asset = { type: "asset", name: basename(file), source: readFileSync(file) } as const;
    return context.getFileName(context.emitFile(asset));
  }
  const fileName = basename(file).replace(/ts$/, "js");
  context.emitFile({ type: "chunk", id: file, fileName });
  return fileName;
}
