// This module bundles `src/ui`. A source checkout runs it on the first request. `tools/release`
// runs it ahead of time and replaces it by its result, so a published server has no bundler.

import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { build, type Plugin, type PluginContext } from "rolldown";

export interface Assets {
  /** The HTML that every view starts from. */
  readonly page: string;
  /** The text of each file in `/ui/assets/`, by a name that contains the hash of that text. */
  readonly files: Readonly<Record<string, string>>;
}

/** Bundles the page. `onModule` receives the path of each bundled module. Rejects on a warning. */
export async function buildAssets(onModule?: (path: string) => void): Promise<Assets> {
  const [main, theme, layout, icon] = await Promise.all([
    bundle(new URL("../ui/main.tsx", import.meta.url)),
    bundle(new URL("../ui/apply-theme.ts", import.meta.url)),
    bundle(new URL("../ui/graph-layout.ts", import.meta.url), "esm"),
    readFile(new URL("../ui/shell/logo.svg", import.meta.url), "utf8"),
  ]);
  for (const path of [...main.modules, ...theme.modules, ...layout.modules]) onModule?.(path);
  const files: Record<string, string> = {};
  const add = (name: string, text: string): string => {
    const hash = createHash("sha256").update(text).digest("hex").slice(0, 12);
    const hashedName = name.replace(".", `-${hash}.`);
    files[hashedName] = text;
    return `/ui/assets/${hashedName}`;
  };
  const page = `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="graph-layout" content="${add("layout.js", layout.script)}">
    <title>Sordini</title>
    <link rel="icon" href="${add("logo.svg", icon)}">
    <script src="${add("theme.js", theme.script)}"></script>
    <link rel="stylesheet" href="${add("console.css", main.styles)}">
    <script defer src="${add("console.js", main.script)}"></script>
  </head>
  <body>
    <noscript>The Sordini console needs JavaScript.</noscript>
  </body>
</html>
`;
  return { page, files };
}

async function bundle(
  entry: URL,
  format: "iife" | "esm" = "iife",
): Promise<{ script: string; styles: string; modules: string[] }> {
  const input = fileURLToPath(entry);
  let stylesheets: string[] = [];
  const collectStylesheets: Plugin = {
    name: "collect-stylesheets",
    load: { filter: { id: /\.css$/ }, handler: () => ({ code: "", moduleType: "js" }) },
    generateBundle() {
      stylesheets = importedStylesheets(input, this);
    },
  };
  const { output } = await build({
    input,
    platform: "browser",
    tsconfig: false,
    transform: { target: "es2023", jsx: { runtime: "automatic", importSource: "preact" } },
    plugins: [collectStylesheets],
    checks: { pluginTimings: false },
    onLog: (level, log, handle) => handle(level === "warn" ? "error" : level, log),
    write: false,
    output: { format, minify: true, comments: false },
  });
  const texts = await Promise.all(stylesheets.map((path) => readFile(path, "utf8")));
  const styles = texts.join("\n").replace(/\/\*[^]*?\*\/|^\s+/gm, "");
  return { script: output[0].code, styles, modules: output[0].moduleIds };
}

/** Lists the stylesheets in import order, so that a page's rules follow those of its components. */
function importedStylesheets(entry: string, context: PluginContext): string[] {
  const visited = new Set<string>();
  const visit = (id: string): void => {
    if (visited.has(id)) return;
    visited.add(id);
    // Libraries import no stylesheets, and the icon library has thousands of modules.
    if (id.includes("node_modules")) return;
    for (const imported of context.getModuleInfo(id)?.importedIds ?? []) visit(imported);
  };
  visit(entry);
  return [...visited].filter((id) => id.endsWith(".css"));
}
