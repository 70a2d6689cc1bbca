// Finds what a server can log at the levels warn and error, by reading its sources.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "./pages.ts";

/** Packages that are no part of a server process. */
const outside = /^packages\/(cli|client|testing)\//;

/**
 * Calls whose message cannot be read off the call, as `FILE: FIRST ARGUMENT`, with the messages
 * they stand for. `...` is a part that varies. None: it passes on a `logMessage` found elsewhere.
 */
export const computedMessages: Readonly<Record<string, readonly string[]>> = {
  "persistent-problem-logger.ts: problem.logMessage": [],
  "rate-limited-logger.ts: logMessage": [],
  "log.ts: fields ?? {}": [],
  "log.ts: { lines }": ["log lines were lost"],
  "raft-node.ts: opened.reason": ["The Raft log is corrupt ...", "The Raft log was corrupt ..."],
  "controller-node.ts: others === 0": [
    "no other controller can repair it: ...",
    "if most controllers say so, ...",
  ],
  "listen.ts: openness": ["listener ... accepts traffic between nodes and is open to other ..."],
  "run-server.ts: text": [
    "... unknown key ...",
    "... the nearest usable value",
    "controller.quorum.voters: voter ...",
  ],
};

/** The sources of a server, by path. */
export function serverSources(): Map<string, string> {
  const paths = globSync("packages/*/src/**/*.ts", { cwd: root }).filter((p) => !outside.test(p));
  return new Map(paths.map((path) => [path, readFileSync(join(root, path), "utf8")]));
}

/** The messages of one file. Throws for a call that neither it nor `computedMessages` explains. */
export function messagesIn(path: string, source: string): string[] {
  // `log.warn(X`, `log.error(X`, `log[level](X`, and the `logMessage: X` of a LogLine.
  const call = /\.(?:warn|error)\(|\blog\[[^\]]+\]\(|(?<!readonly |\()\blogMessage: /;
  const argument = /\s*("[^"]*"|`[^`]*`|[^,)\n]+)/;
  const named = (name: string): string[] =>
    [...source.matchAll(new RegExp(`const ${name} =([^]*?);\\n`, "g"))].flatMap(([, value = ""]) =>
      literalsIn(value),
    );
  const calls = [...source.matchAll(new RegExp(`(?:${call.source})${argument.source}`, "g"))];
  const messages = calls.flatMap(([, first = ""]) => {
    const key = `${path.split("/").at(-1)}: ${first}`;
    if (computedMessages[key] !== undefined) return computedMessages[key];
    const found = /^\w+$/.test(first) ? named(first) : literalsIn(first);
    if (found.length > 0) return found;
    throw new Error(`${path}: add "${key}" to computedMessages in scripts/docs/log-messages.ts`);
  });
  return [...messages, ...named("logMessage")];
}

function literalsIn(code: string): string[] {
  return (code.match(/"[^"]*"|`[^`]*`/g) ?? []).map((literal) =>
    literal.slice(1, -1).replaceAll(/\$\{[^}]*\}/g, "..."),
  );
}
