import { createRequire } from "node:module";
import { join } from "node:path";
import type * as client from "@sordini/client";

/** One version of the SDK. Its errors are instances of its own classes only. */
export type Sdk = typeof client;

/** Loads a module, such as `@sordini/client`, from a checkout. Defaults to this checkout. */
export function loadFrom(name: string, directory = import.meta.dirname): unknown {
  return createRequire(join(directory, "package.json"))(name);
}
