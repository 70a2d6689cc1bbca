import { statSync } from "node:fs";
import { tmpdir } from "node:os";

/**
 * Parses the `[directory] [MiB]` arguments of the disk benchmarks. The size is accepted only if
 * `mebibytes` gives its default. Exits the process after `--help`, or with code 2 after an invalid
 * argument.
 */
export function diskArguments(usage: string, { mebibytes }: { readonly mebibytes?: number } = {}) {
  const args = process.argv.slice(2);
  if (args.includes("--help") || args.includes("-h")) {
    process.stdout.write(usage);
    process.exit(0);
  }
  const fail = (message: string): never => {
    process.stderr.write(`${message}\n${usage}`);
    process.exit(2);
  };
  const [directory = tmpdir(), size] = args;
  if (args.length > (mebibytes === undefined ? 1 : 2)) fail("Too many arguments");
  const exists = statSync(directory, { throwIfNoEntry: false })?.isDirectory() ?? false;
  if (!exists) fail(`${directory} is not a directory`);
  if (size !== undefined && !/^[1-9]\d*$/.test(size)) fail(`${size} is not a number of MiB`);
  return { parentDirectory: directory, totalBytes: Number(size ?? mebibytes ?? 0) * 2 ** 20 };
}
