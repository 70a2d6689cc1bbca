import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildTarballs } from "@sordini/release";
import type * as Testing from "@sordini/testing";
import { build } from "rolldown";

/**
 * Makes `directory` a project that has installed the packed tarballs, and writes `application.mjs`
 * and `probe.mjs` into it. Returns the installed `@sordini/testing`, whose nodes run from there.
 */
export async function installProject(directory: string): Promise<typeof Testing> {
  const tarballs = await buildTarballs(join(directory, "tarballs"));
  const manifest = join(directory, "package.json");
  writeFileSync(manifest, "{}");
  const paths = tarballs.map(({ path }) => path);
  execFileSync("npm", ["install", "--no-audit", "--prefix", directory, ...paths]);
  const programs = {
    application: new URL("./application/main.ts", import.meta.url),
    probe: new URL("./probe.ts", import.meta.url),
  };
  for (const [name, source] of Object.entries(programs)) {
    await build({
      input: fileURLToPath(source),
      platform: "node",
      external: /^@sordini\//,
      output: { file: join(directory, `${name}.mjs`) },
    });
  }
  return createRequire(manifest)("@sordini/testing") as typeof Testing;
}
