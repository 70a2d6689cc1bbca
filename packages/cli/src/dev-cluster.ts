import { existsSync, readdirSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { UserError } from "./errors.ts";

/** Returns the number of nodes of the cluster in this directory, or 0 if there is none. */
export function nodesIn(directory: string): number {
  if (!existsSync(directory)) return 0;
  return readdirSync(directory).filter((name) => /^node-\d+$/.test(name)).length;
}

/** Returns whether the cluster in this directory was started with `--secure`. */
export function isSecureIn(directory: string): boolean {
  return existsSync(join(directory, "security"));
}

/** Throws UserError if any of the `count` ports starting at `first` is unavailable. */
export async function checkPortsFree(first: number, count: number): Promise<void> {
  for (let port = first; port < first + count; port++) {
    const problem = await listenError(port);
    if (problem === null) continue;
    throw new UserError(`port ${port} cannot be used (${problem}). Choose another with --port.`);
  }
}

function listenError(port: number): Promise<string | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(null)));
  });
}
