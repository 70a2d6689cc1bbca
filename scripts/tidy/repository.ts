import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { importsOf, scan, scanCss, type Import, type Source } from "./source.ts";

/** The fields of a package.json that the rules use. */
export interface Manifest {
  readonly name?: string;
  readonly private?: boolean;
  readonly exports?: unknown;
  readonly bin?: Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
}

export interface SourceFile extends Source {
  /** The path from the repository's root, with forward slashes. */
  readonly path: string;
  readonly imports: readonly Import[];
  readonly isTest: boolean;
  /** The imports of generated files are checked, but not their size or wording. */
  readonly isGenerated: boolean;
}

/** A directory in packages/, tools/ or examples/, or the repository's root. */
export interface Package {
  /** For example `packages/raft`. It is empty for the root. */
  readonly directory: string;
  /** For example `raft`. This is the key in the import table. */
  readonly id: string;
  readonly manifest: Manifest;
  readonly files: readonly SourceFile[];
}

/** The repository as a plain value, so that a rule's test can describe one in a few lines. */
export interface Repository {
  /** The content of every text file, by its path from the root. */
  readonly texts: ReadonlyMap<string, string>;
  readonly packages: readonly Package[];
  readonly examples: readonly Package[];
  readonly root: Package;
}

/** Builds a repository from the content of its files, by their paths from the root. */
export function repositoryOf(files: Readonly<Record<string, string>>): Repository {
  const texts = new Map(Object.entries(files));
  const sources = [...texts].filter(([path]) => isSource(path)).map(sourceFile);
  const members = (parent: string): Package[] =>
    [...texts.keys()]
      .filter((path) => new RegExp(`^${parent}/[^/]+/package\\.json$`).test(path))
      .map((path) => packageAt(posix.dirname(path), texts, sources));
  return {
    texts,
    packages: [...members("packages"), ...members("tools")],
    examples: members("examples"),
    root: packageAt("", texts, sources),
  };
}

function isSource(path: string): boolean {
  return /\.([cm]?[jt]s|tsx)$|\/src\/.*\.css$/.test(path);
}

function sourceFile([path, text]: [string, string]): SourceFile {
  const source = path.endsWith(".css")
    ? scanCss(text)
    : scan(text, { hasJsx: path.endsWith(".tsx") });
  const isTest = /(^|\/)test\//.test(path) || path.endsWith(".test.ts");
  const isGenerated = path.includes("/generated/");
  return { ...source, path, imports: importsOf(source), isTest, isGenerated };
}

function packageAt(
  directory: string,
  texts: ReadonlyMap<string, string>,
  sources: readonly SourceFile[],
): Package {
  const inside = (path: string): boolean =>
    directory === ""
      ? !/^(packages|tools|examples)\//.test(path)
      : path.startsWith(`${directory}/`);
  return {
    directory,
    id: posix.basename(directory),
    manifest: JSON.parse(texts.get(posix.join(directory, "package.json")) ?? "{}") as Manifest,
    files: sources.filter(({ path }) => inside(path)),
  };
}

const ignoredDirectories = new Set([
  ".git",
  ".sordini",
  ".venv",
  "node_modules",
  "dist",
  "coverage",
]);
const textFile = /\.([cm]?[jt]s|tsx|css|json|md|proto|ya?ml|sh|txt)$|^(\.ci\/run|LICENSE)$/;

/** Reads the repository at `root` from the disk. */
export function readRepository(root: string): Repository {
  const files: Record<string, string> = {};
  const visit = (directory: string): void => {
    for (const entry of readdirSync(join(root, directory), { withFileTypes: true })) {
      const path = posix.join(directory, entry.name);
      if (entry.isDirectory() && !ignoredDirectories.has(entry.name)) visit(path);
      else if (entry.isFile() && textFile.test(path) && !isSavedExample(path)) {
        files[path] = readFileSync(join(root, path), "utf8");
      }
    }
  };
  visit("");
  return repositoryOf(files);
}

/** Readers save the guides' examples in the root, where .gitignore excludes them. */
function isSavedExample(path: string): boolean {
  return /^[^/]+\.(ts|mts|mjs)$/.test(path) && !/^(oxlint|vitest)\.config\.ts$/.test(path);
}

/** Returns the package of an import specifier: `@scope/name` for `@scope/name/inner/path`. */
export function packageNameOf(specifier: string): string {
  return specifier
    .split("/")
    .slice(0, specifier.startsWith("@") ? 2 : 1)
    .join("/");
}

/** Returns the path of the file that a relative import refers to. */
export function resolveRelative(from: SourceFile, specifier: string): string {
  return posix.join(posix.dirname(from.path), specifier);
}

/** Returns the paths in a manifest's `exports`, under all conditions. */
export function exportedFiles({ directory, manifest }: Package): string[] {
  const leaves = (value: unknown): string[] => {
    if (typeof value === "string") return [posix.join(directory, value)];
    return typeof value === "object" && value !== null ? Object.values(value).flatMap(leaves) : [];
  };
  return leaves(manifest.exports);
}

/** Returns the specifiers by which other packages may import this one. */
export function publicEntries({ manifest }: Package): string[] {
  const subpaths = typeof manifest.exports === "object" ? Object.keys(manifest.exports ?? {}) : [];
  return subpaths.map((subpath) => posix.join(manifest.name ?? "", subpath));
}
