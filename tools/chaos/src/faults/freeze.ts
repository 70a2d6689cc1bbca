import { readFile } from "node:fs/promises";
import { FaultMissed } from "./fault.ts";

interface Pausable {
  readonly pid: number | undefined;
  signal(signal: "SIGSTOP" | "SIGCONT"): void;
}

/** Pauses processes with SIGSTOP, and checks their state to prove that they were paused. */
export class Freeze {
  readonly #processes: readonly Pausable[];

  constructor(processes: readonly Pausable[]) {
    this.#processes = processes;
  }

  begin(): void {
    for (const each of this.#processes) each.signal("SIGSTOP");
  }

  /** Resumes the processes and returns the evidence. Throws FaultMissed if one was not paused. */
  async end(): Promise<string> {
    const states = await Promise.all(this.#processes.map(stateOf));
    for (const each of this.#processes) each.signal("SIGCONT");
    if (states.some((state) => state !== "T")) {
      throw new FaultMissed(`a process did not pause: process state ${states.join(", ")}`);
    }
    return `process state ${states.join(", ")} until SIGCONT`;
  }
}

/** Returns the one-letter process state that `ps` shows; T means stopped. Linux only. */
async function stateOf({ pid }: Pausable): Promise<string> {
  if (pid === undefined) return "ended";
  const text = await readFile(`/proc/${pid}/stat`, "latin1");
  return text.slice(text.lastIndexOf(")") + 2)[0] ?? "";
}
