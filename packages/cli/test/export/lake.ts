import fs from "node:fs";
import { basename, join } from "node:path";

/** Returns the paths of all files below a directory, which need not exist. */
export function filesIn(directory: string): string[] {
  return fs
    .globSync("**", { cwd: directory, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
}

/** Moves the data files to another directory, as a user's loader would. It overwrites nothing. */
export function moveFiles({ from, to }: { readonly from: string; readonly to: string }): void {
  for (const path of filesIn(from)) {
    fs.renameSync(path, join(to, `${fs.readdirSync(to).length}-${basename(path)}`));
  }
}

/** Returns the sorted keys of all records in files of JSON Lines. Throws for a partial line. */
export function keysIn(directory: string): string[] {
  return filesIn(directory)
    .flatMap((path) => fs.readFileSync(path, "utf8").trimEnd().split("\n"))
    .map((line) => (JSON.parse(line) as { key: string }).key)
    .sort();
}

/** Returns records whose keys are `PREFIX0`, `PREFIX1` and so on. */
export function numbered(prefix: string, count: number): { key: string; value: string }[] {
  return Array.from({ length: count }, (_, index) => ({
    key: `${prefix}${index}`,
    value: `{"fare":${index}}`,
  }));
}

export function keysOf(...lists: (readonly { readonly key: string }[])[]): string[] {
  return lists.flatMap((records) => records.map(({ key }) => key)).sort();
}
