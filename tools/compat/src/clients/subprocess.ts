import { join } from "node:path";
import type { Adapter } from "../adapter.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

/** Returns a function that opens the named npm client in a child process. */
export function subprocessOpener(name: string): (bootstrap: string) => Promise<Adapter> {
  const command = [process.execPath, join(import.meta.dirname, "adapter-process.ts"), name];
  return async (bootstrap) => openStdioAdapter(command, bootstrap);
}
