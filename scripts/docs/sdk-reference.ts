// Generates the API references of the published libraries from their exported declarations
// and docstrings. TypeDoc needs the JavaScript compiler API, which TypeScript 7 does not have.

import { join, posix } from "node:path";
import type { ExportNamedDeclaration, Node } from "@babel/types";
import { client, type Product, streams, testing } from "@sordini/release/products";
import { markdownTable } from "@sordini/toolkit/markdown-table";
import Slugger from "github-slugger";
import { type Sections, sdkSubjects, streamsSections, testingSections } from "./api-pages.ts";
import { code, generatedNote, prose } from "./markdown.ts";
import { docstringOf, type Export, exportsOf, isInternal, textOf } from "./module-exports.ts";
import { root } from "./pages.ts";

const sdkIntro = `# SDK reference

These pages list everything that \`@sordini/client\` exports. Your editor shows the same text.
For an introduction, read the [SDK guide](../sdk/guide.md). Options that end in \`Ms\` are in
milliseconds, and [Errors](errors.md) explains the error codes.
`;

const streamsIntro = `# Streams reference

This page lists everything that \`@sordini/streams\` exports. For an introduction, read the
[Streams guide](../streams/index.md).
[Streams errors and warnings](./streams-errors.md#errors) explains
the error codes.

This whole API is a [preview](./stability.md#previews): a minor version may change it.
`;

const testingIntro = `# Testing reference

This page lists everything that \`@sordini/testing\` exports. For an example, read
[Testing](../sdk/testing.md).
`;

/** Returns the text of each page of the API reference, by its path in the repository. */
export function apiPages(): Map<string, string> {
  const subjects = Object.entries(sdkSubjects);
  const rows = subjects.map(([name, { title, summary }]) => [
    `[${title}](sdk/${name}.md)`,
    summary,
  ]);
  const index = [
    sdkIntro,
    generatedNote("packages/client"),
    `${markdownTable(["Page", "Subject"], rows)}\n`,
  ];
  const sdkPages = subjects.map(([name, { title, summary, sections }]) => ({
    path: `docs/reference/sdk/${name}.md`,
    intro: `# ${title} API\n\n${summary} This page is part of the [SDK reference](../sdk.md).\n`,
    sections,
  }));
  return new Map([
    ["docs/reference/sdk.md", index.join("\n")],
    ...describeProduct(client, sdkPages),
    ...describeProduct(streams, [
      { path: "docs/reference/streams.md", intro: streamsIntro, sections: streamsSections },
    ]),
    ...describeProduct(testing, [
      { path: "docs/reference/testing.md", intro: testingIntro, sections: testingSections },
    ]),
  ]);
}

interface Outline {
  readonly path: string;
  readonly intro: string;
  readonly sections: Sections;
}

/** Markdown, or signatures whose types become links once every page is laid out. */
type Block = string | { readonly owner: string; readonly signatures: readonly string[] };

/** Throws if the product has an export that is not in any section. */
function describeProduct(product: Product, outlines: readonly Outline[]): [string, string][] {
  const directory = `packages/${product.directory}`;
  const entries = Object.values(product.entries);
  const unlisted = new Set(entries.flatMap((entry) => [...exportsOf(join(root, entry)).values()]));
  const describeModule = (module: string): Block[] =>
    [...exportsOf(join(root, directory, "src", module))]
      .filter(([, exported]) => unlisted.delete(exported))
      .toSorted(([, a], [, b]) => Number(isCallable(b)) - Number(isCallable(a)))
      .flatMap(([name, exported]) => describeExport(name, exported));
  const pages = outlines.map(({ path, intro, sections }) => {
    const body = Object.entries(sections).flatMap(([title, modules]) => [
      `## ${title}\n`,
      ...modules.flatMap(describeModule),
    ]);
    return { path, blocks: [intro, generatedNote(directory), ...body] };
  });
  for (const [name, exported] of entries.flatMap((entry) => [...exportsOf(join(root, entry))])) {
    if (!unlisted.has(exported)) continue;
    throw new Error(`Add the module of ${name} (${product.name}) to scripts/docs/api-pages.ts`);
  }
  const links = new Map(pages.flatMap(({ path, blocks }) => linksTo(path, blocks)));
  return pages.map(({ path, blocks }) => [
    path,
    blocks.flatMap((block) => render(block, links)).join("\n"),
  ]);
}

/** Returns the link to each export of a page. Equal headings get numbered anchors. */
function linksTo(path: string, blocks: readonly Block[]): [name: string, link: string][] {
  const slugger = new Slugger();
  return blocks
    .filter((block) => typeof block === "string")
    .flatMap((block) => [...block.matchAll(/^(#+) (.*)/g)])
    .flatMap(([, level, title = ""]): [string, string][] => {
      const link = `[${title}](${posix.basename(path)}#${slugger.slug(title)})`;
      return level === "###" ? [[title, link]] : [];
    });
}

function render(block: Block, links: ReadonlyMap<string, string>): string[] {
  if (typeof block === "string") return [block];
  const names = new Set(block.signatures.join(" ").match(/\b[A-Z]\w+/g));
  names.delete(block.owner);
  const found = [...names].flatMap((name) => links.get(name) ?? []);
  return found.length === 0 ? [] : [`See ${found.join(", ")}.\n`];
}

/** Functions and types with methods come first, because readers look for them first. */
function isCallable({ statements }: Export): boolean {
  const node = statements[0]?.declaration as Node;
  return node.type.includes("Function") || membersOf(node).some(isMethod);
}

function describeExport(name: string, { source, statements }: Export): Block[] {
  // The last declaration of an overloaded function is its implementation.
  const visible = statements.length > 1 ? statements.slice(0, -1) : statements;
  return [`### ${name}\n`, ...visible.flatMap((each) => describeStatement(name, source, each))];
}

function describeStatement(
  owner: string,
  source: string,
  statement: ExportNamedDeclaration,
): Block[] {
  const node = statement.declaration as Node;
  const members = membersOf(node);
  const properties = members.filter((member) => !isMethod(member));
  const list = properties.map((property) => describeProperty(source, property)).join("");
  return [
    `${code(signatureOf(source, node))}\n`,
    ...paragraphsOf(statement).map((paragraph) => `${paragraph}\n`),
    ...(list === "" ? [] : [list]),
    { owner, signatures: [node, ...properties].map((each) => signatureOf(source, each)) },
    ...members
      .filter(isMethod)
      .flatMap((method) => [
        `#### ${owner}.${textOf(source, Reflect.get(method, "key") as Node)}\n`,
        `${code(signatureOf(source, method))}\n`,
        ...paragraphsOf(method).map((paragraph) => `${paragraph}\n`),
        { owner, signatures: [signatureOf(source, method)] },
      ]),
  ];
}

function membersOf(node: Node): Node[] {
  const hasMembers = node.type === "TSInterfaceDeclaration" || node.type === "ClassDeclaration";
  return hasMembers ? node.body.body.filter(isPublic) : [];
}

function describeProperty(source: string, property: Node): string {
  // A getter is shown as the property that its users see.
  const signature = code(signatureOf(source, property).replace(/^(\w+)\(\):/, "$1:"));
  const description = paragraphsOf(property).join(" ");
  return description === "" ? `- ${signature}\n` : `- ${signature}: ${description}\n`;
}

/** Excludes private and internal members, symbols, and overrides such as an error's `name`. */
function isPublic(member: Node): boolean {
  if (member.type.includes("Private") || isInternal(member)) return false;
  if (Reflect.get(member, "accessibility") === "protected") return false;
  return Reflect.get(member, "computed") !== true && Reflect.get(member, "override") !== true;
}

function isMethod(member: Node): boolean {
  if (member.type === "ClassMethod") return member.kind !== "get";
  return member.type === "TSMethodSignature" || member.type === "TSDeclareMethod";
}

/** Returns a declaration on one line, without its body, initializer, comments and modifiers. */
function signatureOf(source: string, node: Node): string {
  let end = node.end;
  if (node.type === "VariableDeclaration") end = node.declarations[0]?.id.end;
  else if ("body" in node) end = (node.body as Node).start;
  return source
    .slice(node.start ?? 0, end ?? 0)
    .replaceAll(/\/\*\*[\s\S]*?\*\//g, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/\breadonly (?=\w+\??:)|^(?:async|get|declare) /g, "")
    .replaceAll(/([(<]) /g, "$1")
    .replaceAll(/,? \)/g, ")")
    .replaceAll(", >", ">")
    .replaceAll("; }", " }")
    .replace(/([=:]) \| /, "$1 ")
    .replace(/[; ]+$/, "");
}

function paragraphsOf(node: Node): string[] {
  return docstringOf(node)
    .replace("@beta", "\n\n@beta\n\n")
    .split("\n\n")
    .map((paragraph) => paragraph.replaceAll(/\s+/g, " ").trim())
    .filter((paragraph) => paragraph !== "")
    .map((paragraph) => {
      if (paragraph === "@beta") return "**Preview:** a minor version may change this.";
      const example = /^@example (.*)/.exec(paragraph)?.[1];
      return example === undefined ? prose(paragraph) : `Example: ${code(example)}`;
    });
}
