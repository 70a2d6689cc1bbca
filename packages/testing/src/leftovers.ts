import { type ChildProcess, spawn } from "node:child_process";
import { rmSync } from "node:fs";

// Tests end without closing their cluster: by an exception, by process.exit, by Ctrl-C, or because
// the runner kills a worker after a time-out. Where this process still runs code, its "exit" event
// cleans up. For the other ends a shell waits, in a process group of its own, for our pipe to
// close. Signal handlers were rejected: they change how the user's program ends, and miss SIGKILL.

/** Each line that it reads lists the nodes that run now. $1 is the folder, or empty. */
const watchdogScript = `
trap '' INT TERM HUP
pids=
while read -r line; do pids=$line; done
[ -z "$pids" ] || kill -9 $pids
[ -z "$1" ] || rm -rf -- "$1" || { sleep 1; rm -rf -- "$1"; }
`;

/** The processes and the temporary folder of one cluster, which must not outlive this process. */
export class Leftovers {
  static readonly #all = new Set<Leftovers>();
  static readonly #removeAll = (): void => {
    for (const leftovers of Leftovers.#all) leftovers.remove();
  };

  readonly #folder: string | null;
  readonly #children = new Set<ChildProcess>();
  readonly #watchdog: ChildProcess;

  /** `temporaryFolder` is null where the user gave the folder: that one is never removed. */
  constructor(temporaryFolder: string | null) {
    this.#folder = temporaryFolder;
    const args = ["-c", watchdogScript, "sordini-watchdog", temporaryFolder ?? ""];
    this.#watchdog = spawn("/bin/sh", args, {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
    });
    // Without a shell (Windows) the "exit" event remains, and nodes end when their stdin closes.
    this.#watchdog.on("error", () => undefined).unref();
    this.#watchdog.stdin?.on("error", () => undefined);
    if (Leftovers.#all.size === 0) process.on("exit", Leftovers.#removeAll);
    Leftovers.#all.add(this);
  }

  /** Until it exits: its process id may be another's after that. */
  add(child: ChildProcess): void {
    if (child.pid === undefined) return; // it could not be started
    this.#children.add(child);
    this.#tellWatchdog();
    child.once("exit", () => {
      this.#children.delete(child);
      this.#tellWatchdog();
    });
  }

  /** Kills what still runs, and removes the folder. Does nothing the second time. */
  remove(): void {
    if (!Leftovers.#all.delete(this)) return;
    if (Leftovers.#all.size === 0) process.off("exit", Leftovers.#removeAll);
    for (const child of this.#children) child.kill("SIGKILL");
    // Retried, since a node that is being killed may still create a file.
    const options = { recursive: true, force: true, maxRetries: 3 };
    if (this.#folder !== null) rmSync(this.#folder, options);
    if (this.#watchdog.pid !== undefined) this.#watchdog.kill("SIGKILL");
  }

  #tellWatchdog(): void {
    const pids = Array.from(this.#children, ({ pid }) => pid);
    this.#watchdog.stdin?.write(`${pids.join(" ")}\n`);
  }
}
