// These rules restrict the size and content of files.

import { matchesGlob } from "node:path";
import type { Repository, SourceFile } from "./repository.ts";
import * as rules from "./rules.ts";
import { lineAt, type Template, valueMark } from "./source.ts";
import * as banned from "./words.ts";

const { limits } = banned;

function writtenFiles({ packages, examples, root }: Repository): SourceFile[] {
  return [...packages, ...examples, root]
    .flatMap(({ files }) => files)
    .filter(({ isGenerated }) => !isGenerated);
}

/** Checks the number of lines in each file. */
export function filesAreShort(repository: Repository): string[] {
  return writtenFiles(repository).flatMap(({ path, text, isTest }) => {
    const lines = text.trimEnd().split("\n").length;
    const max = isTest ? limits.testLines : limits.sourceLines;
    return lines > max ? [`${path}: ${lines} lines, at most ${max}: split it`] : [];
  });
}

/** Checks the number of columns in each line. */
export function linesAreShort(repository: Repository): string[] {
  return writtenFiles(repository).flatMap(({ path, text }) =>
    text.split("\n").flatMap((line, index) => {
      const columns = Array.from(line).length;
      if (columns <= limits.columns) return [];
      return [`${path}:${index + 1}: ${columns} columns, at most ${limits.columns}`];
    }),
  );
}

/** Checks the number of lines and parameters of each function. */
export function functionsAreSmall(repository: Repository): string[] {
  return writtenFiles(repository).flatMap((file) =>
    file.functions.flatMap(({ line, lines, parameters, isDescribeBlock }) => {
      const location = `${file.path}:${line}`;
      const { functionLines, parameters: parametersMax } = limits;
      const violations: string[] = [];
      if (lines > functionLines && !(file.isTest && isDescribeBlock)) {
        violations.push(`${location}: a function of ${lines} lines, at most ${functionLines}`);
      }
      if (parameters > parametersMax) {
        violations.push(`${location}: ${parameters} parameters; take an options object`);
      }
      return violations;
    }),
  );
}

/** Checks that pure and ported packages get time, randomness and I/O only through ports. */
export function coresArePure({ packages }: Repository): string[] {
  return packages.flatMap(({ id, files }) => {
    const purity = rules.packageRules[id]?.purity;
    if (purity === undefined || purity === "edge") return [];
    const wordsOf = (path: string) =>
      purity === "pure" || rules.pureDirectories.some((directory) => path.startsWith(directory))
        ? [...banned.impureWords, ...banned.asyncWords]
        : banned.impureWords;
    return files
      .filter(({ isTest }) => !isTest)
      .flatMap(({ path, code }) => occurrences({ path, text: code, words: wordsOf(path) }));
  });
}

/** Checks that only the packages that start a process read environment variables. */
export function environmentIsReadAtTheEdge({ packages }: Repository): string[] {
  const words = [{ pattern: /\bprocess\.env\b/, instead: "pass the value in" }];
  return packages
    .filter(({ id }) => !rules.environmentReaders.includes(id))
    .flatMap(({ files }) => files.filter(({ isTest }) => !isTest))
    .flatMap(({ path, code }) => occurrences({ path, text: code, words }));
}

/** Checks that only one shipped package depends on the operating system. */
export function platformStaysConfined({ packages }: Repository): string[] {
  return packages
    .filter(({ id, directory }) => directory.startsWith("packages/") && id !== "platform")
    .flatMap(({ files }) => files.filter(({ isTest }) => !isTest))
    .flatMap(({ path, text }) => occurrences({ path, text, words: banned.platformWords }));
}

/** Checks that the files which users write are decoded by one function. */
export function usersTextHasOneDecoder({ packages }: Repository): string[] {
  return packages
    .filter(({ id }) => banned.userFileReaders.includes(id))
    .flatMap(({ files }) => files.filter(({ isTest }) => !isTest))
    .filter(({ path }) => !banned.ownFileReaders.includes(path))
    .flatMap(({ path, text }) => occurrences({ path, text, words: banned.rawTextWords }));
}

/** Checks that no shipped code parses text as HTML. */
export function textNeverBecomesMarkup({ packages }: Repository): string[] {
  return packages
    .flatMap(({ files }) => files.filter(({ isTest }) => !isTest))
    .flatMap(({ path, code }) => occurrences({ path, text: code, words: banned.markupWords }));
}

/** Checks that no object literal is spread into another, which only evades the formatter. */
export function literalsAreNotSpread(repository: Repository): string[] {
  const words = [{ pattern: /\.\.\.\{/, instead: "list the properties directly" }];
  return writtenFiles(repository).flatMap(({ path, code }) =>
    occurrences({ path, text: code, words }),
  );
}

/**
 * Checks that concurrent tests do not use the `poll` and `soft` of the imported `expect`. These
 * need the current test, which vitest forgets as soon as any one of the concurrent tests ends.
 */
export function concurrentTestsStayApart(repository: Repository): string[] {
  const words = [{ pattern: /\bexpect\s*\.(poll|soft)\b/, instead: "use vi.waitFor or expect" }];
  return writtenFiles(repository)
    .filter(({ code }) => /\.concurrent\b/.test(code) && /import \{[^}]*\bexpect\b/.test(code))
    .flatMap(({ path, code }) => occurrences({ path, text: code, words }));
}

/** Checks that no work is marked as unfinished, and that no test is skipped or focused. */
export function nothingIsUnfinished(repository: Repository): string[] {
  const sources = writtenFiles(repository);
  const read = new Set(sources.map(({ path }) => path));
  const documents = [...repository.texts].filter(
    ([path]) => !read.has(path) && !/\/(generated|testdata)\/|^package-lock/.test(path),
  );
  const text = banned.unfinishedText;
  return [
    ...sources.flatMap(({ path, code, comments }) => [
      ...occurrences({ path, text: code, words: [...banned.unfinishedCode, ...text] }),
      ...occurrences({ path, text: comments, words: text }),
    ]),
    ...documents.flatMap(([path, body]) => occurrences({ path, text: body, words: text })),
  ];
}

interface Search {
  readonly path: string;
  readonly text: string;
  readonly words: readonly banned.BannedWord[];
}

function occurrences({ path, text, words }: Search): string[] {
  return words.flatMap(({ pattern, instead }) =>
    [...text.matchAll(new RegExp(pattern, "g"))].map(
      (match) => `${path}:${lineAt(text, match.index)}: ${match[0].trim()}: ${instead}`,
    ),
  );
}

/** Checks that each package and example has a README. */
export function packagesHaveReadmes({ packages, examples, texts }: Repository): string[] {
  return [...packages, ...examples].flatMap(({ directory }) => {
    const lines = texts.get(`${directory}/README.md`)?.trim().split("\n").length ?? 0;
    if (lines >= limits.readmeLines) return [];
    return [`${directory}/README.md: ${lines} lines, at least ${limits.readmeLines}`];
  });
}

/** The options of a Vitest project that select its files. */
export interface TestProject {
  readonly include: readonly string[];
  readonly exclude?: readonly string[];
}

/** Checks that exactly one Vitest project runs each test file. */
export function testsAreRun(repository: Repository, projects: readonly TestProject[]): string[] {
  return writtenFiles(repository)
    .filter(({ path }) => /\.(test|spec)\.[cm]?[jt]s$/.test(path))
    .flatMap(({ path }) => {
      const runs = projects.filter(({ include, exclude = [] }) => {
        const matches = (glob: string): boolean => matchesGlob(path, glob);
        return include.some(matches) && !exclude.some(matches);
      }).length;
      return runs === 1 ? [] : [`${path}: run by ${runs} vitest projects, not by one`];
    });
}

/** Checks that no shipped code puts a value into a shell command without quoting it. */
export function commandsAreQuoted({ packages }: Repository): string[] {
  return packages
    .filter(({ directory }) => directory.startsWith("packages/"))
    .flatMap(({ files }) => files.filter(({ isTest }) => !isTest))
    .flatMap(({ path, templates }) =>
      templates.flatMap((template) =>
        unquotedValuesIn(template).map(
          (value) =>
            `${path}:${template.line}: ${value} is part of a command; ` +
            "use cli() or cliFlags() of @sordini/base/commands",
        ),
      ),
    );
}

function unquotedValuesIn({ text, values }: Template): string[] {
  return [...text.matchAll(banned.commandText)].flatMap(({ 0: command, index }) => {
    const countIn = (part: string) => part.split(valueMark).length - 1;
    const first = countIn(text.slice(0, index));
    const own = values.slice(first, first + countIn(command));
    return own.filter((value) => !banned.safeInCommand.test(value));
  });
}
