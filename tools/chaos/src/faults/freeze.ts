import { readFile } from "node:fs/promises";
import type { NodeProcess } from "@sordini/testing";
import { FaultMissed } from "./fault.ts";
import { nodeNames } from "./victims.ts";

/** Pauses processes with SIGSTOP, and checks their state to prove that they were paused. */
export class Freeze {
  readonly #nodes: readonly NodeProcess[];

  constructor(nodes: readonly NodeProcess[]) {
    this.#nodes = nodes;
  }

  begin(): void {
    for (const node of this.#nodes) node.signal("SIGSTOP");
  }

  /** Resumes the processes and returns the evidence. Throws FaultMissed if one was not paused. */
  async end(): Promise<string> {
    const states = await Promise.all(this.#nodes.map(stateOf));
    for (const node of this.#nodes) node.signal("SIGCONT");
    if (states.some((state) => state !== "T")) {
      const subject = nodeNames(this.#nodes.map(({ nodeId }) => nodeId));
      throw new FaultMissed(`${subject} did not pause: process state ${states.join(", ")}`);
    }
    return `process state ${states.join(", ")} until SIGCONT`;
  }
}

/** Returns the one-letter process state that `ps` shows; T means stopped. Linux only. */
async function stateOf(node: NodeProcess): Promise<string> {
  if (node.pid === undefined) return "ended";
  const text = await readFile(`/proc/${node.pid}/stat`, "latin1");
  return text.slice(text.lastIndexOf(")") + 2)[0] ?? "";
}
