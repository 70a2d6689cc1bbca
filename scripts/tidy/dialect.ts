// Earlier versions of this repository used a private vocabulary. These rules keep its unambiguous
// words out of names, comments, messages and documents. This file is exempt, since it lists them.

import type { Repository } from "./repository.ts";
import type { BannedWord } from "./rules.ts";
import { lineAt } from "./source.ts";

/** Matches any of the words in any case, also as part of a camelCase or snake_case name. */
function word(...forms: readonly string[]): RegExp {
  const either = (spell: (form: string) => string): string => forms.map(spell).join("|");
  const lower = `(?<![A-Za-z])(?:${either((form) => form)})(?![a-z])`;
  const capitalized = `(?:${either((form) => form.charAt(0).toUpperCase() + form.slice(1))})`;
  const upper = `(?<![A-Z])(?:${either((form) => form.toUpperCase())})(?![A-Z])`;
  return new RegExp(`${lower}|${capitalized}(?![a-z])|${upper}`, "g");
}

const dialectWords: readonly BannedWord[] = [
  { pattern: /\bLed\b/g, instead: "LeaderReplica" },
  { pattern: /\bFollowed\b/g, instead: "FollowerReplica" },
  { pattern: /(?<![Zz]oo)Keepers?(?![a-z])|\bkeepers?\b/g, instead: "manager, or its role" },
  { pattern: /\bwhy(?:Not|No|Un)(?:[A-Za-z]*)/g, instead: "checkX" },
  { pattern: word("door", "doors"), instead: "listener" },
  { pattern: word("reception"), instead: "acceptor" },
  { pattern: word("visitor", "visitors", "guest", "guests"), instead: "connection" },
  { pattern: word("speech"), instead: "protocol" },
  { pattern: word("census"), instead: "producer state" },
  { pattern: word("roster", "rosters"), instead: "members" },
  { pattern: word("stranger", "strangers"), instead: "unauthenticated client, or non-voter" },
  { pattern: word("nonsense"), instead: "malformed input" },
  { pattern: word("trouble", "troubles"), instead: "error" },
  { pattern: word("folder", "folders"), instead: "directory" },
  { pattern: word("anew"), instead: "again" },
  { pattern: word("mend", "mends", "mended"), instead: "fix" },
  { pattern: word("exam", "exams"), instead: "contract test" },
  { pattern: word("upkeep"), instead: "maintenance" },
  {
    pattern: word("whoever", "somebody", "anybody", "everybody", "nobody"),
    instead: "the name of the component that acts",
  },
  // Four words have one meaning each: a JWT's claim, a share group, the restore of a backup, and a
  // transaction marker. These names gave them other meanings.
  {
    pattern: /(?:[nN]ode|[kK]ey|[lL]etter|[cC]opy|is|class |interface )Claim|\bclaimed[A-Z]\w*/g,
    instead: "ownership, intent, declared, reserved or pin",
  },
  {
    pattern: /\b(?!canShare|restored?Share)\w+Shares?(?:Max|Min)?\b|\bshares?Of\b/g,
    instead: "portion (of a budget) or fraction",
  },
  {
    pattern: /\bonRestore\b|\bRestoreProgress\b|\b(?:machine|table)\.restore\b/g,
    instead: "hydrate (a store), rebuild (live state) or load (a snapshot)",
  },
  {
    pattern: /(?:deletion|recovery|shutdown|completion|format|state|hex)[ -]?marker/gi,
    instead: "flag, file, summary or prefix",
  },
];

/** These files use a dialect word as a key or file name on disk, where it must not change. */
const storedWords: Readonly<Record<string, string>> = {
  "packages/server/src/recovery/moves.ts": "folders",
  "packages/storage/src/log/removed-logs.ts": "mended",
  "packages/storage/test/log-repair-property.full.test.ts": "mended",
};

const exemptPaths = /\/generated\/|^package-lock\.json$|^LICENSE$|^scripts\/tidy[/-]dialect\b/;

/** Checks the path and content of every text file, and names the replacement of each word. */
export function wordsAreStandard({ texts }: Repository): string[] {
  return [...texts]
    .filter(([path]) => !exemptPaths.test(path))
    .flatMap(([path, text]) =>
      dialectWords.flatMap(({ pattern, instead }) => {
        const advice = ([found]: RegExpExecArray) => `instead of "${found}", write ${instead}`;
        return [
          ...[...path.matchAll(pattern)].map(
            (match) => `${path}: in the file name, ${advice(match)}`,
          ),
          ...[...text.matchAll(pattern)]
            .filter(([found]) => found !== storedWords[path])
            .map((match) => `${path}:${lineAt(text, match.index)}: ${advice(match)}`),
        ];
      }),
    );
}
