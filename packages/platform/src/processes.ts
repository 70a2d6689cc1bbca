import { isWindows } from "./supports.ts";

/** The first two arguments of `spawn` or `execFile`. */
export type CommandLine = readonly [program: string, args: readonly string[]];

/**
 * Returns the command line that runs npm. On Windows, npm is a batch file that only cmd.exe can
 * run, so `args` must not contain characters that are special to it, such as `&` or `%`.
 */
export function npmCommand(args: readonly string[]): CommandLine {
  return isWindows ? ["cmd.exe", ["/d", "/c", "npm", ...args]] : ["npm", args];
}

/** Returns the line that a user types to set a variable, in a POSIX shell or in PowerShell. */
export function setVariableLine({ name, value }: { name: string; value: string }): string {
  return isWindows ? `$env:${name} = "${value}"` : `export ${name}=${value}`;
}

/** Returns whether a child process ended by `abort()` or SIGKILL, given its "exit" event. */
export function wasAbortedOrKilled(code: number | null, signal: string | null): boolean {
  // Windows has only exit codes. Node aborts with 134, and a process that is killed ends with 1.
  return isWindows ? code === 134 || code === 1 : signal === "SIGABRT" || signal === "SIGKILL";
}

const shellWatchdog = `
trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
[ -z "$pids" ] || kill -9 $pids
[ -z "$1" ] || rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }
`;

/** Windows itself kills the children of a Node process that ends, unless they are detached. */
const windowsWatchdog = `
const directory = process.argv[1];
const options = { recursive: true, force: true, maxRetries: 10 };
process.stdin.resume().on("close", () => directory && fs.promises.rm(directory, options));
`;

/**
 * Returns the command line of a watchdog, which must be spawned detached. Each line on its stdin
 * lists child processes by their ids. When stdin closes, those of the last line are killed, and
 * `directory` is deleted unless it is null.
 */
export function watchdogCommand(directory: string | null): CommandLine {
  return isWindows
    ? [process.execPath, ["--eval", windowsWatchdog, directory ?? ""]]
    : ["/bin/sh", ["-c", shellWatchdog, "sordini-watchdog", directory ?? ""]];
}
