// This module reads TypeScript with Babel, because TypeScript 7 has no parser API. The rules match
// words in copies of the text, in which everything irrelevant is replaced by spaces. Positions do
// not change, so the original text can still be read at the same index.

import { parse } from "@babel/parser";

/** A scanned file. `code` and `comments` are copies of `text` with everything else blanked out. */
export interface Source {
  readonly text: string;
  readonly code: string;
  readonly comments: string;
  /** Every function that has a body: declarations, methods, accessors and arrow functions. */
  readonly functions: readonly FunctionSpan[];
  /** Every template literal with a value, joined with the strings that `+` adds to it. */
  readonly templates: readonly Template[];
}

export interface Template {
  readonly line: number;
  /** The literal text, with `valueMark` in place of each value. */
  readonly text: string;
  /** The code of each value. */
  readonly values: readonly string[];
}

export const valueMark = "\uFFFC";

export interface FunctionSpan {
  readonly line: number;
  readonly lines: number;
  /** True for the callback of a `describe` block, which may be longer than a function. */
  readonly isDescribeBlock: boolean;
}

export interface Import {
  readonly specifier: string;
  readonly line: number;
  /** True for `import type`, which is erased at run time. */
  readonly typeOnly: boolean;
}

/** Returns the 1-based line number of a position. */
export function lineAt(text: string, position: number): number {
  let line = 1;
  for (let i = text.indexOf("\n"); i >= 0 && i < position; i = text.indexOf("\n", i + 1)) line++;
  return line;
}

/** Separates code from comments. The contents of strings and regular expressions are in neither. */
export function scan(text: string, { hasJsx } = { hasJsx: false }): Source {
  const file = parse(text, {
    sourceType: "module",
    plugins: hasJsx ? ["typescript", "jsx"] : ["typescript"],
    attachComment: false,
    errorRecovery: true,
  });
  const comments = (file.comments ?? []) as Range[];
  const literals: Range[] = [];
  const functions: FunctionSpan[] = [];
  const templates: Template[] = [];
  visit(file.program as SyntaxNode, (node, parent) => {
    const { type, start, end, loc, params, body } = node;
    const { callee } = parent;
    if ((type === "TemplateLiteral" || node.operator === "+") && parent.operator !== "+") {
      templates.push(templateOf(node, text));
    }
    if (quotedTypes.has(type)) literals.push({ start: start + 1, end: end - 1 });
    if (textTypes.has(type)) literals.push({ start, end });
    if (params === undefined || body === undefined) return;
    functions.push({
      line: loc.start.line,
      lines: loc.end.line - loc.start.line + 1,
      isDescribeBlock:
        callee !== undefined && /^describe(Console)?\b/.test(text.slice(callee.start, callee.end)),
    });
  });
  return { ...separate(text, comments, literals), functions, templates };
}

/** Separates a style sheet's rules from its comments. */
export function scanCss(text: string): Source {
  const matches = [...text.matchAll(/\/\*.*?\*\//gs)];
  const comments = matches.map((match) => ({
    start: match.index,
    end: match.index + match[0].length,
  }));
  return { ...separate(text, comments, []), functions: [], templates: [] };
}

function separate(text: string, comments: readonly Range[], literals: readonly Range[]) {
  // Each UTF-16 code unit becomes one space, which preserves positions.
  const blank = text.replace(/[^\n]+/g, (line) => " ".repeat(line.length));
  const code = overlay(text, blank, [...comments, ...literals]);
  return { text, code, comments: overlay(blank, text, comments) };
}

const quotedTypes = new Set(["StringLiteral", "DirectiveLiteral"]);
const textTypes = new Set(["TemplateElement", "RegExpLiteral", "JSXText"]);

interface Range {
  readonly start: number;
  readonly end: number;
}

interface SyntaxNode extends Range {
  readonly type: string;
  readonly loc: Readonly<Record<"start" | "end", { readonly line: number }>>;
  readonly params?: readonly unknown[];
  readonly body?: unknown;
  readonly callee?: Range;
  readonly operator?: string;
  readonly left?: SyntaxNode;
  readonly right?: SyntaxNode;
  readonly value?: unknown;
  readonly quasis?: readonly { readonly value: { readonly cooked: string | null } }[];
  readonly expressions?: readonly Range[];
}

function templateOf(root: SyntaxNode, source: string): Template {
  const values: string[] = [];
  const flatten = (node: SyntaxNode): string => {
    const { operator, left, right, quasis, expressions = [node] } = node;
    if (operator === "+" && left && right) return flatten(left) + flatten(right);
    if (node.type === "StringLiteral") return String(node.value);
    values.push(...expressions.map(({ start, end }) => source.slice(start, end)));
    return quasis?.map(({ value }) => value.cooked).join(valueMark) ?? valueMark;
  };
  return { line: root.loc.start.line, text: flatten(root), values };
}

function visit(parent: SyntaxNode, onNode: (node: SyntaxNode, parent: SyntaxNode) => void): void {
  for (const value of Object.values(parent)) {
    if (typeof value !== "object") continue;
    for (const child of (Array.isArray(value) ? value : [value]) as (SyntaxNode | null)[]) {
      if (child?.type === undefined) continue;
      onNode(child, parent);
      visit(child, onNode);
    }
  }
}

/** Returns `base`, with the text of `cover` in the given ranges. */
function overlay(base: string, cover: string, ranges: readonly Range[]): string {
  let result = "";
  for (const { start, end } of ranges.toSorted((a, b) => a.start - b.start)) {
    result += base.slice(result.length, start) + cover.slice(start, end);
  }
  return result + base.slice(result.length);
}

const specifier = `(?<quote>["'])(?<blank> *)\\k<quote>`;
const importForms = [
  `\\b(?:import|export)\\s+(?<type>type\\b)?[\\w*{}\\s,$]*?\\bfrom\\s*${specifier}`,
  `\\bimport\\s*${specifier}`,
  `\\b(?:import|require|resolve)\\s*\\(\\s*${specifier}`,
  `\\bnew URL\\(\\s*${specifier}\\s*,\\s*import\\.meta\\.url`,
].map((form) => new RegExp(form, "dg"));

/** Returns the modules that a file refers to in imports, re-exports, `import()` and URLs. */
export function importsOf({ text, code }: Source): Import[] {
  const found: Import[] = [];
  for (const form of importForms) {
    for (const match of code.matchAll(form)) {
      const [start, end] = match.indices?.groups?.["blank"] ?? [0, 0];
      const typeOnly = match.groups?.["type"] !== undefined;
      found.push({ specifier: text.slice(start, end), line: lineAt(text, start), typeOnly });
    }
  }
  return found;
}
