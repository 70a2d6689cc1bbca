// This script builds the server, the CLI and the SDK into the directory that its argument names.

import { join } from "node:path";
import { buildStandalone, bundle } from "@sordini/release";
import { client } from "@sordini/release/products";

const output = process.argv[2] as string;
await buildStandalone(join(output, "sordini"), { hasSbom: false });
await bundle(client, join(output, "client"));
