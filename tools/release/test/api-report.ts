import { globSync, mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { parse } from "@babel/parser";
import type { Node } from "@babel/types";
import { writeDeclarations } from "../src/declarations.ts";
import type { Product } from "../src/products.ts";

/**
 * Returns what users of a package can depend on: its entry points, the names that each exports, and
 * every declaration in its published types, including those that it does not export. The report is
 * sorted and has no comments, so moving or documenting a declaration does not change it.
 */
export async function apiReport(product: Product): Promise<string> {
  const sections = [
    "// To accept a change of this API, run `npx vitest run api-report --update`.",
    `// package.json\n${JSON.stringify(product.entryFields, null, 2)}`,
  ];
  if (product.kind === "library") {
    using scratch = mkdtempDisposableSync(join(tmpdir(), "sordini-api-"));
    await writeDeclarations(product, scratch.path);
    sections.push(...describeTypes(product, join(scratch.path, "lib")));
  }
  return `${sections.join("\n\n")}\n`;
}

function describeTypes({ name, entries }: Product, lib: string): string[] {
  const exportLists = Object.keys(entries).map((entry) => {
    const specifier = posix.join(name, entry === "index" ? "" : entry);
    const names = readStatements(join(lib, `${entry}.d.ts`)).flatMap(({ node }) => exportsOf(node));
    return [`// The exports of ${specifier}`, ...new Set(names.sort())].join("\n");
  });
  const statements = globSync("*.d.ts", { cwd: lib })
    .sort()
    .flatMap((file) => readStatements(join(lib, file)));
  const peerImports = statements
    .filter(({ node }) => node.type === "ImportDeclaration" && !node.source.value.startsWith("."))
    .map(({ text }) => text);
  // Overloads keep their order, because the compiler picks the first one that matches.
  const byName = Map.groupBy(statements, ({ node }) => nameOf(node));
  const declarations = [...byName.keys()]
    .filter((key) => key !== undefined)
    .sort()
    .flatMap((key) => byName.get(key) ?? [])
    .map(({ text }) => text.replace(/^(export )?(declare )?/, ""));
  return [...exportLists, ["// Declarations", ...peerImports.sort(), ...declarations].join("\n")];
}

function readStatements(file: string): { node: Node; text: string }[] {
  const source = readFileSync(file, "utf8").replaceAll(/^ *\/\*\*[\s\S]*?\*\/\n?/gm, "");
  const { program } = parse(source, {
    sourceType: "module",
    plugins: [["typescript", { dts: true }]],
  });
  return program.body.map((node) => ({ node, text: source.slice(node.start ?? 0, node.end ?? 0) }));
}

/** Returns the names that a statement exports. A name that is not a value begins with `type`. */
function exportsOf(node: Node): string[] {
  if (node.type !== "ExportNamedDeclaration") return [];
  if (node.declaration) {
    const isType = /Interface|TypeAlias/.test(node.declaration.type);
    return [`${isType ? "type " : ""}${nameOf(node)}`];
  }
  return node.specifiers.map((specifier) => {
    const isType = node.exportKind === "type" || Reflect.get(specifier, "exportKind") === "type";
    return `${isType ? "type " : ""}${nameOf(specifier.exported)}`;
  });
}

function nameOf(node: Node | null | undefined): string | undefined {
  if (!node) return undefined;
  if (node.type === "Identifier") return node.name;
  if (node.type === "ExportNamedDeclaration") return nameOf(node.declaration);
  if (node.type === "VariableDeclaration") return nameOf(node.declarations[0]);
  return "id" in node ? nameOf(node.id) : undefined;
}
