import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "rolldown";

/** Leaves libraries, and the files that a module locates from its own URL, in the checkout. */
const inCheckout: Plugin = {
  name: "in-checkout",
  resolveId: {
    filter: { id: /^(?!@sordini\/)[@\w][^:]*$/ },
    async handler(name, importer) {
      const library = await this.resolve(name, importer);
      return library && { id: pathToFileURL(library.id).href, external: true };
    },
  },
  transform: {
    filter: { code: "import.meta.url" },
    handler: (code, id) =>
      code.replaceAll("import.meta.url", () => JSON.stringify(pathToFileURL(id))),
  },
};

/**
 * Bundles the server's sources into `directory`, and returns the entry file. In a fresh clone, each
 * node would otherwise spend most of its start on stripping the types from the same files. The
 * release build is no substitute, because it takes nearly as long as it would save.
 */
export async function bundleServer(directory: string): Promise<string> {
  await build({
    cwd: import.meta.dirname,
    input: "@sordini/server/main",
    platform: "node",
    tsconfig: false,
    treeshake: false,
    plugins: [inCheckout],
    checks: { pluginTimings: false, ineffectiveDynamicImport: false },
    output: {
      dir: directory,
      minify: false,
      entryFileNames: "server.mjs",
      chunkFileNames: "[name].mjs",
    },
  });
  return join(directory, "server.mjs");
}
