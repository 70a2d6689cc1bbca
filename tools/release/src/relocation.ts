// Code that locates a file relative to its own path breaks when it is bundled, so this plugin
// rewrites each such expression. An expression that is not listed here fails the build, instead of
// failing later for a user.
import { readFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import type { Plugin, PluginContext } from "rolldown";
import { nativeModules } from "./products.ts";

/** A rewrite of source text. It must not add line breaks, which would invalidate source maps. */
interface Rewrite {
  readonly pattern: RegExp;
  /** Returns the new text. `file` is the pattern's first group, resolved against the module. */
  readonly replace: (file: string, context: PluginContext) => string;
}

const rewrites: readonly Rewrite[] = [
  {
    pattern: /new URL\("(\.\/[^"]+)", import\.meta\.url\)/g,
    replace: (file, context) => `new URL("./${emit(file, context)}", import.meta.url)`,
  },
  {
    // lib/ has the same depth in a built package as src/ has in a workspace.
    pattern: /new URL\("(\.\.\/package\.json)", import\.meta\.url\)/g,
    replace: () => `new URL("../package.json", import.meta.url)`,
  },
  {
    pattern: /createRequire\(import\.meta\.url\)\.resolve\("(@sordini\/server\/main)"\)/g,
    replace: () => `createRequire(import.meta.url).resolve("sordini/server")`,
  },
  ...nativeModules.map((name) => ({
    pattern: new RegExp(String.raw`createRequire\(import\.meta\.url\)\("(${name})"\)`, "g"),
    replace: () => `createRequire(import.meta.url)("${name}")`,
  })),
  // The bundler follows the global `require`, and still evaluates the module on first use.
  { pattern: /const (require) = createRequire\(import\.meta\.url\);/g, replace: () => "" },
];

/** Returns the plugin that applies the rewrites and emits the files that they refer to. */
export function relocation(): Plugin {
  return {
    name: "relocation",
    transform: {
      filter: { code: /import\.meta|__dirname/ },
      handler(source, id) {
        if (!isAbsolute(id) || id.includes("node_modules")) return null;
        const rest = rewrites.reduce((text, { pattern }) => text.replaceAll(pattern, ""), source);
        const unknown = /.*(import\.meta|__dirname).*/.exec(rest)?.[0].trim();
        if (unknown !== undefined) {
          this.error(`${id}: \`${unknown}\` would break in a bundle; add it to relocation.ts`);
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

/** Emits a script as a separate entry point, or any other file as an asset. Returns its name. */
function emit(file: string, context: PluginContext): string {
  if (!/\.[jt]s$/.test(file)) {
    const asset = { type: "asset", name: basename(file), source: readFileSync(file) } as const;
    return context.getFileName(context.emitFile(asset));
  }
  const fileName = basename(file).replace(/ts$/, "js");
  context.emitFile({ type: "chunk", id: file, fileName });
  return fileName;
}
