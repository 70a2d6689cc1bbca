// Finds the declarations that a module exports, by following its re-exports through the sources.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { parse } from "@babel/parser";
import type { ExportNamedDeclaration, Node, Statement } from "@babel/types";

/** An exported name. An overloaded function has several statements. */
export interface Export {
  /** The text of the file that declares it. */
  readonly source: string;
  readonly statements: readonly ExportNamedDeclaration[];
}

const exportsByFile = new Map<string, Map<string, Export>>();

/** Returns the exports of the module at an absolute path, except those that are tagged internal. */
export function exportsOf(file: string): ReadonlyMap<string, Export> {
  const known = exportsByFile.get(file);
  if (known !== undefined) return known;
  const exported = new Map<string, Export>();
  exportsByFile.set(file, exported);
  const source = readFileSync(file, "utf8");
  const all = statementsOf(source);
  const follow = (specifier: string) => exportsOf(createRequire(file).resolve(specifier));
  for (const statement of all.filter((each) => !isInternal(each))) {
    if (statement.type === "ExportAllDeclaration") {
      for (const [name, found] of follow(statement.source.value)) exported.set(name, found);
    }
    if (statement.type !== "ExportNamedDeclaration") continue;
    if (statement.declaration) {
      const name = nameOf(statement.declaration);
      const overloads = exported.get(name)?.statements ?? [];
      exported.set(name, { source, statements: [...overloads, statement] });
    }
    for (const specifier of statement.specifiers) {
      const name = textOf(source, specifier.exported);
      const module = statement.source?.value ?? importedFrom(all, name);
      const found = module === undefined ? undefined : follow(module).get(name);
      if (found !== undefined) exported.set(name, found);
    }
  }
  return exported;
}

function importedFrom(statements: readonly Statement[], name: string): string | undefined {
  return statements
    .filter((statement) => statement.type === "ImportDeclaration")
    .find(({ specifiers }) => specifiers.some(({ local }) => local.name === name))?.source.value;
}

function nameOf(node: Node): string {
  const id =
    node.type === "VariableDeclaration" ? node.declarations[0]?.id : Reflect.get(node, "id");
  return (id as { readonly name: string }).name;
}

export function isInternal(node: Node): boolean {
  return docstringOf(node).includes("@internal");
}

export function docstringOf(node: Node): string {
  const comment = node.leadingComments?.at(-1);
  if (comment?.type !== "CommentBlock") return "";
  return comment.value.replaceAll(/^ *\* ?/gm, "");
}

export function statementsOf(source: string): Statement[] {
  return parse(source, { sourceType: "module", plugins: ["typescript"] }).program.body;
}

export function textOf(source: string, node: Node): string {
  return source.slice(node.start ?? 0, node.end ?? 0);
}
