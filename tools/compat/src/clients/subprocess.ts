import { join } from "node:path";
import type { Adapter } from "../adapter.ts";
import { openPiped } from "./stdio-adapter.ts";

/** Opens a client from npm in a process of its own. */
export function openerApart(name: string): (bootstrap: string) => Promise<Adapter> {
  const command = [process.execPath, join(import.meta.dirname, "answering.ts"), name];
  return async (bootstrap) => openPiped(command, bootstrap);
}
