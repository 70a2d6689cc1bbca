import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "rolldown";
import { failOnWarning } from "./bundle.ts";
import { root } from "./checkout.ts";
import { nodeVersionCheck } from "./node-version.ts";
import type { Product } from "./products.ts";

/** Writes a program's executable entry files and the module loader that they share. */
export async function writeLaunchers(product: Product, directory: string): Promise<void> {
  const lib = join(directory, "lib");
  await build({
    cwd: root,
    input: ["packages/server/bin/enable-compile-cache.js", "tools/release/src/code-cache.ts"],
    platform: "node",
    tsconfig: false,
    onLog: failOnWarning,
    output: { dir: lib, format: "cjs", strict: true },
  });
  for (const name of Object.keys(product.entries)) {
    const text = `#!/usr/bin/env node
${nodeVersionCheck(product)}
require("./enable-compile-cache.js");
require("./code-cache.js").run(require.resolve("./${name}-main.js"));
`;
    writeFileSync(join(lib, `${name}.js`), text, { mode: 0o755 });
  }
}
