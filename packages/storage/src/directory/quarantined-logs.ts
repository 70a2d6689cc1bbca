import { parseLogDirectoryName } from "../log/names.ts";
import { quarantineDirectoryName } from "../log/quarantined-records.ts";
import { repairDirectoryName } from "../log/removed-logs.ts";
import type { Files } from "../ports/files.ts";
import { QuarantinedFiles } from "../ports/quarantined-files.ts";
import type { QuarantinedLog } from "../types.ts";

/** What follows the log's name and a dot in the name of each kind of directory. */
type Suffixes = readonly (readonly [RegExp, QuarantinedLog["kind"]])[];

const besideLogs: Suffixes = [
  [/^\d+-stray$/, "stray-log"],
  [/^\d+-damaged$/, "corrupt-log"],
];

const truncated: Suffixes = [
  [/-committed$/, "committed-records"],
  [/-unconfirmed$/, "unconfirmed-records"],
];

/** Returns the inventory of everything that is quarantined in a log directory. */
export function quarantinedLogsIn(
  files: Files,
  directory: string,
): QuarantinedFiles<QuarantinedLog> {
  return new QuarantinedFiles(files, [
    { directory, parse: (name) => parse(name, besideLogs) },
    {
      directory: `${directory}/${quarantineDirectoryName}`,
      parse: (name) => parse(name, truncated),
    },
  ]);
}

function parse(name: string, suffixes: Suffixes): QuarantinedLog | undefined {
  const dot = name.indexOf(".");
  if (dot < 0) return undefined;
  const id = parseLogDirectoryName(name.slice(0, dot));
  if (id && name === repairDirectoryName(id)) return { id, kind: "unfinished-repair" };
  const kind = suffixes.find(([pattern]) => pattern.test(name.slice(dot + 1)))?.[1];
  return id && kind && { id, kind };
}
