import { type ChildProcess, spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { watchdogCommand } from "@sordini/platform";

// A test can end without closing its cluster: on an exception, process.exit, Ctrl-C, or when the
// runner kills a worker after a timeout. If this process can still run code, its "exit" handler
// cleans up. Otherwise a watchdog in its own process group cleans up when its stdin closes.
// We do not use signal handlers, because they change how the user's program exits and miss SIGKILL.

/** Ensures that a cluster's processes and temporary directory do not outlive this process. */
export class ExitCleanup {
  static readonly #all = new Set<ExitCleanup>();
  static readonly #removeAll = (): void => {
    for (const cleanup of ExitCleanup.#all) cleanup.remove();
  };

  readonly #directory: string | null;
  readonly #children = new Set<ChildProcess>();
  readonly #watchdog: ChildProcess;

  /** `temporaryDirectory` is null if the user supplied the directory, which is never deleted. */
  constructor(temporaryDirectory: string | null) {
    this.#directory = temporaryDirectory;
    this.#watchdog = spawn(...watchdogCommand(temporaryDirectory), {
      detached: true,
      stdio: ["pipe", "ignore", "ignore"],
    });
    // In an image without a shell, the "exit" handler still runs, and nodes exit with stdin.
    this.#watchdog.on("error", () => undefined).unref();
    this.#watchdog.stdin?.on("error", () => undefined);
    if (ExitCleanup.#all.size === 0) process.on("exit", ExitCleanup.#removeAll);
    ExitCleanup.#all.add(this);
  }

  /** Tracks `child` until it exits, after which its pid may be reused. */
  add(child: ChildProcess): void {
    if (child.pid === undefined) return; // The spawn failed.
    this.#children.add(child);
    this.#updateWatchdog();
    child.once("exit", () => {
      this.#children.delete(child);
      this.#updateWatchdog();
    });
  }

  /** Kills the remaining processes and deletes the directory. Idempotent. */
  remove(): void {
    if (!ExitCleanup.#all.delete(this)) return;
    if (ExitCleanup.#all.size === 0) process.off("exit", ExitCleanup.#removeAll);
    for (const child of this.#children) child.kill("SIGKILL");
    // Retries are needed because a node that is being killed may still create or hold a file.
    const options = { recursive: true, force: true, maxRetries: 10 };
    if (this.#directory !== null) rmSync(this.#directory, options);
    if (this.#watchdog.pid !== undefined) this.#watchdog.kill("SIGKILL");
  }

  #updateWatchdog(): void {
    const pids = Array.from(this.#children, ({ pid }) => pid);
    this.#watchdog.stdin?.write(`${pids.join(" ")}\n`);
  }
}
