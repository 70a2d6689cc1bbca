// Redirects the server's entry file to the bundle of bundle-server.ts. A test that needs the
// sources, for example to see which modules are loaded, names the path of bin/server.js instead.

import { registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inject } from "vitest";

const bundle = inject("bundle");
if (bundle !== undefined) {
  const url = pathToFileURL(join(bundle, "lib/server.js")).href;
  registerHooks({
    resolve: (specifier, context, next) =>
      specifier === "@sordini/server/main" ? { url, shortCircuit: true } : next(specifier, context),
  });
}
