import { statSync } from "node:fs";
import { tmpdir } from "node:os";

/**
 * `[directory] [MiB]` of the benchmarks that write to one disk; the size only where it has a
 * default. Ends the process after `--help`, and with code 2 after anything else.
 */
export function diskArguments(usage: string, { mebibytes }: { readonly mebibytes?: number } = {}) {
  const args = process.argv.slice(2);
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(usage);
    process.exit(0);
  }
  const refuse = (what: string): never => {
    process.stderr.write(`${what}\n${usage}`);
    process.exit(2);
  };
  const [folder = tmpdir(), size] = args;
  if (args.length > (mebibytes === undefined ? 1 : 2)) refuse("too many arguments");
  const isFolder = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ?? false;
  if (!isFolder) refuse(`${folder} is not a directory`);
  if (size !== undefined && !/^[1-9]\d*$/.test(size)) refuse(`${size} is not a number of MiB`);
  return { folder, totalBytes: Number(size ?? mebibytes ?? 0) * 2 ** 20 };
}
