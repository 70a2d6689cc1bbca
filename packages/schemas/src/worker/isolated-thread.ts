import { type ChildProcess, fork } from "node:child_process";
import { wasAbortedOrKilled } from "@sordini/platform";
import type { MemoryLimits } from "./memory-limits.ts";
import type { Call, HostMessage, Report, ThreadEnd } from "./protocol.ts";

/**
 * The process handles untrusted input, so it gets no secrets. Nor does it get `NODE_OPTIONS`,
 * which could load a monitoring agent, or write a heap snapshot for every hostile schema.
 */
const inheritedVariables = ["LD_LIBRARY_PATH", "NODE_COMPILE_CACHE", "TZ"];

export interface IsolatedThreadOptions {
  readonly memory: MemoryLimits;
  /** Neither callback is called after `terminate`. */
  readonly onReport: (report: Report) => void;
  readonly onEnd: (end: ThreadEnd) => void;
}

/**
 * A worker thread in a child process of its own. A thread alone would not protect this process:
 * V8 aborts the whole process if one allocation far exceeds a thread's heap limit, and a short
 * schema can make a library build a huge string. The child never keeps this process alive.
 */
export class IsolatedThread {
  readonly #child: ChildProcess;
  readonly #exited = Promise.withResolvers<void>();
  #isTerminated = false;

  constructor(module: URL, { memory, onReport, onEnd }: IsolatedThreadOptions) {
    const receive = (message: HostMessage): void => {
      if (this.#isTerminated) return;
      if (message.kind === "ended") onEnd(message);
      else onReport(message);
    };
    const child = fork(
      new URL("./thread-host.ts", import.meta.url),
      [module.href, JSON.stringify(memory)],
      {
        execArgv: [`--max-old-space-size=${memory.heapMiB}`],
        env: Object.fromEntries(inheritedVariables.map((name) => [name, process.env[name]])),
        serialization: "advanced",
        stdio: ["ignore", "ignore", "ignore", "ipc"],
      },
    );
    child.on("message", receive);
    child.on("error", ({ message }) => {
      if (child.pid === undefined) this.#exited.resolve();
      receive({ kind: "ended", isOutOfMemory: false, reason: message });
    });
    child.on("exit", (code, signal) => {
      this.#exited.resolve();
      // When memory runs out, V8 aborts the process, or the kernel or the host kills it.
      const isOutOfMemory = wasAbortedOrKilled(code, signal);
      receive({ kind: "ended", isOutOfMemory, reason: `its process ended with ${signal ?? code}` });
    });
    child.unref();
    child.channel?.unref?.(); // Bun does not have this method.
    this.#child = child;
  }

  send(call: Call): void {
    // A process that could not start has no channel, and its "error" event says why.
    if (this.#child.connected) this.#child.send(call);
  }

  /** Kills the process, even inside native code, and resolves once it has exited. */
  terminate(): Promise<void> {
    this.#isTerminated = true;
    this.#child.ref();
    if (this.#child.pid !== undefined) this.#child.kill("SIGKILL");
    return this.#exited.promise;
  }
}
