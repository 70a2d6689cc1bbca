// What a reader does with the code blocks of a page, from top to bottom: save files, type commands,
// compare output. A block that fits none of these is an error, so none can go untested.
// README.md in this folder describes the notation.

import type { Block, Page } from "./pages.ts";

export interface FileStep {
  readonly kind: "file";
  readonly place: string;
  readonly name: string;
  readonly text: string;
}

export interface CommandStep {
  readonly kind: "command";
  readonly place: string;
  readonly text: string;
  /** Runs on while the next steps do, as in a terminal of its own. */
  readonly background: boolean;
  /** What it takes beyond Node and bash; the test tiers leave such a step out. */
  readonly needs: string | null;
  /** Lines that it has to print, in this order; `...` stands for any text. */
  readonly output: readonly string[];
}

export type Step = FileStep | CommandStep;

export interface Walkthrough {
  /** The path of its first page. */
  readonly name: string;
  readonly steps: readonly Step[];
}

/** For each value of `needs=`, a command that succeeds where the need is met. */
export const probes: Readonly<Record<string, string>> = {
  install: "npm --version",
  python: "python3 -c 'import ensurepip, venv'",
  docker: "docker info && docker compose version",
};

/** The one command that a test cannot run, because it runs the tests: `.ci/run` does. */
export const testCommand = "npm ci && npm test";

/** One for each page that has code, together with the pages that continue it. */
export function walkthroughsOf(pages: readonly Page[]): Walkthrough[] {
  const groups = Map.groupBy(pages, ({ path, continues }) => continues ?? path);
  return [...groups].flatMap(([name, members]) => {
    const first = members.find(({ path }) => path === name);
    if (first === undefined) throw new Error(`${name} is continued, but begins no walkthrough`);
    const steps = [first, ...members.filter((page) => page !== first)].flatMap(stepsOf);
    return steps.length === 0 ? [] : [{ name, steps }];
  });
}

/** Throws for a block that nothing would run. */
function stepsOf({ blocks }: Page): Step[] {
  const steps = blocks.flatMap((block, index): Step[] => {
    if (block.language === "sh") return [commandOf(block, blocks[index + 1])];
    if (block.language !== "text") return [fileOf(block)];
    if (blocks[index - 1]?.language === "sh") return [];
    throw new Error(`${block.place}: a text block is output, and has to follow an sh block`);
  });
  for (const [index, step] of steps.entries()) {
    if (step.kind !== "file") continue;
    if (steps.slice(index + 1).some(({ text }) => text.includes(step.name))) continue;
    throw new Error(`${step.place}: no later block uses ${step.name}`);
  }
  return steps;
}

function commandOf({ place, tags, text }: Block, next: Block | undefined): CommandStep {
  const background = tags.has("background");
  const needs = tags.get("needs") ?? null;
  const output = next?.language === "text" ? next.text.split("\n") : [];
  if (needs !== null && !(needs in probes)) {
    throw new Error(`${place}: needs=${needs} is none of ${Object.keys(probes).join(", ")}`);
  }
  if (background && output.length === 0) {
    throw new Error(`${place}: a background command needs a text block with output to wait for`);
  }
  if (/\bnpm (i|install|add)\b.* (sordini(@|\s|$)|@sordini\/)/m.test(text)) {
    throw new Error(`${place}: Sordini is not on the npm registry; install its tarballs`);
  }
  const lines = text.split("\n").filter((line) => !line.startsWith(`${testCommand} `));
  return { kind: "command", place, text: lines.join("\n"), background, needs, output };
}

function fileOf({ place, text }: Block): FileStep {
  const name = /^(?:\/\/|#) ([\w.-]+\.\w+)\n/.exec(text)?.[1];
  if (name !== undefined) return { kind: "file", place, name, text };
  throw new Error(
    `${place}: a block is sh, text, or a file whose first line names it in a comment`,
  );
}

/** The first expected line that `printed` lacks, or has out of order. Spacing does not count. */
export function missingLine(expected: readonly string[], printed: string): string | undefined {
  const squeezed = (line: string): string => line.trim().replaceAll(/\s+/g, " ");
  const lines = printed.split("\n").map(squeezed);
  let at = -1;
  return expected.map(squeezed).find((line) => {
    if (line === "" || line === "...") return false;
    const parts = line.split("...").map((part) => part.replaceAll(/\W/g, "\\$&"));
    const pattern = new RegExp(`^${parts.join(".*")}$`);
    at = lines.findIndex((candidate, index) => index > at && pattern.test(candidate));
    return at < 0;
  });
}
