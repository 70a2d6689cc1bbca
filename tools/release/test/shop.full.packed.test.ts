import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, inject, onTestFinished, test } from "vitest";
import { UserShell } from "./user-shell.ts";

const root = join(import.meta.dirname, "../../..");
const shop = join(root, "examples/shop");

test("the shop passes its tests when it is installed from tarballs as the guide says", async () => {
  const scratch = mkdtempSync(join(tmpdir(), "sordini-shop-"));
  onTestFinished(() => rmSync(scratch, { recursive: true }));
  // The recipe starts with the build, which the tests' setup has already run.
  const guide = readFileSync(join(root, "docs/start/install.md"), "utf8");
  const [, recipe = ""] = /### From tarballs.*?\nnpm run build\n(.*?)```/s.exec(guide) ?? [];
  expect(recipe).toContain("cd ../my-app");
  for (const { path } of inject("tarballs")) {
    cpSync(path, join(scratch, "checkout/dist", basename(path)));
  }
  await new UserShell(join(scratch, "checkout")).runInBackground("bash", "-ec", recipe);

  const project = new UserShell(join(scratch, "my-app"));
  const { dependencies } = JSON.parse(readFileSync(join(shop, "package.json"), "utf8"));
  const libraries = Object.entries<string>(dependencies)
    .filter(([name]) => !name.startsWith("@sordini/"))
    .map(([name, version]) => `${name}@${version}`);
  await project.runInBackground("npm", "install", ...libraries);
  for (const directory of ["src", "test"]) {
    cpSync(join(shop, directory), join(scratch, "my-app", directory), { recursive: true });
  }
  await project.runInBackground("node", "--test", "test/failover.ts");
}, 600_000);
