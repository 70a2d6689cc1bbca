// Generates the API references of the published libraries from their exported declarations
// and docstrings. TypeDoc needs the JavaScript compiler API, which TypeScript 7 does not have.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "@babel/parser";
import type { ExportNamedDeclaration, Node, Statement } from "@babel/types";
import { code, generatedNote, prose } from "./markdown.ts";
import { root } from "./pages.ts";

const sdkIntro = `# SDK reference

This page lists everything that \`@sordini/client\` exports. Your editor shows the same text.
For an introduction, read the [SDK guide](../sdk/guide.md). Options that end in \`Ms\` are in
milliseconds, and [Errors](errors.md) explains the error codes.
`;

const streamsIntro = `# Streams reference

This page lists everything that \`@sordini/streams\` exports. For an introduction, read the
[Streams guide](../streams/index.md). [Running a Streams app](../streams/running.md#errors) explains
the error codes.
`;

const testingIntro = `# Testing reference

This page lists everything that \`@sordini/testing\` exports. For an example, read
[Testing](../sdk/testing.md).
`;

/** The files that declare the types which a package re-exports from another package. */
const foreignSources: Readonly<Record<string, readonly string[]>> = {
  "@sordini/model/schemas": [
    "../../model/src/schemas/schema.ts",
    "../../model/src/schemas/operations.ts",
  ],
};

/** Returns docs/reference/sdk.md. */
export function sdkPage(): string {
  return referencePage("packages/client", sdkIntro, {
    "Creating a client": ["./client.ts", "./types/client.ts", "./types/waiting.ts"],
    "TLS and SASL": ["./types/security.ts"],
    Producing: ["./types/producer.ts", "./producer/partitioner.ts"],
    Consuming: ["./types/consumer.ts"],
    "Consumer groups": ["./types/group.ts"],
    "Job queues": ["./types/queue.ts", "./types/jobs.ts", "./redrive/dead-jobs.ts"],
    "Topics and serdes": [
      "./types/topic.ts",
      "./types/serde.ts",
      "./serializers.ts",
      "./types/standard-schema.ts",
    ],
    "Schema registry": ["./types/schema-registry.ts", "@sordini/model/schemas"],
    Transactions: ["./types/transaction.ts"],
    Administration: ["./types/admin.ts", "./types/change-options.ts"],
    "Health and lag": ["./types/health-admin.ts", "./types/backup-admin.ts"],
    ACLs: ["./types/acl-admin.ts"],
    "Group administration": ["./types/group-admin.ts"],
    "Queue administration": ["./types/queue-admin.ts"],
    "Transaction administration": ["./types/transaction-admin.ts"],
    "User administration": ["./types/user-admin.ts"],
    "Quota administration": ["./types/quota-admin.ts"],
    "Moving replicas": ["./types/move-admin.ts"],
    Connections: ["./types/connection-admin.ts"],
    Quarantine: ["./types/quarantine-admin.ts"],
    Traffic: ["./types/traffic-admin.ts"],
    Events: ["./types/event-admin.ts", "./types/batch-admin.ts"],
    "Logging and tracing": ["./types/diagnostics.ts"],
    "Dead letters": ["./redrive/redrive.ts", "./run/dead-letters.ts", "./types/redrive.ts"],
    Errors: ["./errors.ts", "./fatal-errors.ts"],
  });
}

/** Returns docs/reference/streams.md. */
export function streamsPage(): string {
  return referencePage("packages/streams", streamsIntro, {
    "Defining a topology": ["./topology.ts", "./types/topology.ts"],
    "Streams and tables": ["./types/stream.ts"],
    Windows: ["./topology/windows.ts"],
    "State and processors": ["./types/state.ts"],
    "Running an app": ["./types/app.ts"],
    "Planning a deployment": ["./types/deployment.ts"],
    Queries: ["./types/queries.ts"],
    Testing: ["./driver/test-driver.ts", "./types/driver.ts"],
    "Resetting an app": ["./admin/reset.ts"],
    Errors: ["./errors.ts"],
  });
}

/** Returns docs/reference/testing.md. */
export function testingPage(): string {
  return referencePage("packages/testing", testingIntro, {
    Clusters: ["./cluster.ts", "./options.ts"],
    "Client settings": ["./client-settings.ts"],
    Security: ["./security.ts"],
    Nodes: ["./node-process.ts"],
    Faults: ["./faults/types.ts"],
    "Proxies and ports": ["./proxy.ts", "./ports.ts"],
  });
}

/** Throws if the package's index exports a module that is not in any section. */
function referencePage(
  directory: string,
  intro: string,
  sections: Readonly<Record<string, readonly string[]>>,
): string {
  const read = (module: string): string =>
    readFileSync(join(root, directory, "src", module), "utf8");
  const exported = exportsByModule(read("index.ts"));
  const listed = Object.values(sections).flat();
  const missing = [...exported.keys()].find((module) => !listed.includes(module));
  if (missing !== undefined) {
    throw new Error(`Add ${missing} of ${directory} to a section in scripts/docs/sdk-reference.ts`);
  }
  const blocks = Object.entries(sections).flatMap(([title, modules]) => [
    `## ${title}\n`,
    ...modules.flatMap((module) =>
      (foreignSources[module] ?? [module]).flatMap((file) => [
        ...describeModule(read(file), exported.get(module) ?? []),
        ...describeModelTypes(read(file)),
      ]),
    ),
  ]);
  return [intro, generatedNote(directory), ...blocks].join("\n");
}

/** Returns the blocks for the types that a module re-exports from `model`. */
function describeModelTypes(source: string): string[] {
  const names = [...exportsByModule(source)].flatMap(([module, exported]) =>
    module.startsWith("@sordini/model") ? exported : [],
  );
  if (names.length === 0) return [];
  return globSync("packages/model/src/**/*.ts", { cwd: root })
    .sort()
    .map((file) => readFileSync(join(root, file), "utf8"))
    .filter((text) => names.some((name) => text.includes(name)))
    .flatMap((text) => describeModule(text, names));
}

type ExportedNames = readonly string[] | "all";

function exportsByModule(index: string): Map<string, ExportedNames> {
  const exported = new Map<string, ExportedNames>();
  for (const statement of statementsOf(index)) {
    if (statement.type === "ExportAllDeclaration") exported.set(statement.source.value, "all");
    if (statement.type === "ExportNamedDeclaration" && statement.source) {
      const names = statement.specifiers.map((specifier) => textOf(index, specifier.exported));
      exported.set(statement.source.value, names);
    }
  }
  return exported;
}

/** Returns the Markdown blocks for a module's public declarations, with the callable ones first. */
function describeModule(source: string, names: ExportedNames): string[] {
  const declarations = statementsOf(source)
    .filter((statement) => statement.type === "ExportNamedDeclaration")
    .flatMap((statement) => readDeclaration(source, statement) ?? [])
    .filter(({ name }) => names === "all" || names.includes(name));
  const callable = declarations.filter(({ isCallable }) => isCallable);
  const others = declarations.filter(({ isCallable }) => !isCallable);
  const byName = Map.groupBy([...callable, ...others], ({ name }) => name);
  return [...byName].flatMap(([name, overloads]) => {
    // The last declaration of an overloaded function is its implementation.
    const visible = overloads.length > 1 ? overloads.slice(0, -1) : overloads;
    return [`### ${name}\n`, ...visible.flatMap(({ blocks }) => blocks)];
  });
}

interface Declaration {
  readonly name: string;
  /** Whether it is a function or has methods. */
  readonly isCallable: boolean;
  readonly blocks: readonly string[];
}

function readDeclaration(source: string, statement: ExportNamedDeclaration): Declaration | null {
  const node = statement.declaration;
  if (!node) return null;
  const description = paragraphsOf(statement).map((paragraph) => `${paragraph}\n`);
  const id =
    node.type === "VariableDeclaration" ? node.declarations[0]?.id : Reflect.get(node, "id");
  const { name } = id as { readonly name: string };
  const blocks = [`${code(signatureOf(source, node))}\n`, ...description];
  if (node.type !== "TSInterfaceDeclaration" && node.type !== "ClassDeclaration") {
    return { name, isCallable: node.type.includes("Function"), blocks };
  }

  const members = node.body.body.filter(isPublic);
  const methods = members.filter(isMethod);
  const properties = members.filter((member) => !isMethod(member));
  const list = properties.map((property) => describeProperty(source, property)).join("");
  if (list !== "") blocks.push(list);
  for (const method of methods) {
    blocks.push(
      `#### ${name}.${textOf(source, Reflect.get(method, "key") as Node)}\n`,
      `${code(signatureOf(source, method))}\n`,
      ...paragraphsOf(method).map((paragraph) => `${paragraph}\n`),
    );
  }
  return { name, isCallable: methods.length > 0, blocks };
}

function describeProperty(source: string, property: Node): string {
  // A getter is shown as the property that its users see.
  const signature = code(signatureOf(source, property).replace(/^(\w+)\(\):/, "$1:"));
  const description = paragraphsOf(property).join(" ");
  return description === "" ? `- ${signature}\n` : `- ${signature}: ${description}\n`;
}

/** Excludes private and internal members, symbols, and overrides such as an error's `name`. */
function isPublic(member: Node): boolean {
  if (member.type.includes("Private") || docstringOf(member).includes("@internal")) return false;
  return Reflect.get(member, "computed") !== true && Reflect.get(member, "override") !== true;
}

function isMethod(member: Node): boolean {
  if (member.type === "ClassMethod") return member.kind !== "get";
  return member.type === "TSMethodSignature";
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
    .replaceAll(/\breadonly (?=\w+\??:)|^(?:async|get) /g, "")
    .replaceAll(/([(<]) /g, "$1")
    .replaceAll(/,? \)/g, ")")
    .replaceAll(", >", ">")
    .replaceAll("; }", " }")
    .replace("= | ", "= ")
    .replace(/[; ]+$/, "");
}

function paragraphsOf(node: Node): string[] {
  return docstringOf(node)
    .split("\n\n")
    .map((paragraph) => paragraph.replaceAll(/\s+/g, " ").trim())
    .filter((paragraph) => paragraph !== "")
    .map((paragraph) => {
      const example = /^@example (.*)/.exec(paragraph)?.[1];
      return example === undefined ? prose(paragraph) : `Example: ${code(example)}`;
    });
}

function docstringOf(node: Node): string {
  const comment = node.leadingComments?.at(-1);
  if (comment?.type !== "CommentBlock") return "";
  return comment.value.replaceAll(/^ *\* ?/gm, "");
}

function statementsOf(source: string): Statement[] {
  return parse(source, { sourceType: "module", plugins: ["typescript"] }).program.body;
}

function textOf(source: string, node: Node): string {
  return source.slice(node.start ?? 0, node.end ?? 0);
}
