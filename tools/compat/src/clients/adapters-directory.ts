import { join } from "node:path";

/** The directory of the Python, Go and Java adapters. */
export const adaptersDirectory = join(import.meta.dirname, "..", "..", "adapters");
