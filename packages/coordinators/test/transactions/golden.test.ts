import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { renderScript } from "../script.ts";
import { Coordinator } from "./coordinator.ts";
import { runScriptCommand } from "./world.ts";

const directory = join(import.meta.dirname, "../../testdata/transactions");

describe("golden scripts of transactions", () => {
  test.each(readdirSync(directory))("%s", async (name) => {
    const path = join(directory, name);
    const coordinator = new Coordinator();
    const script = readFileSync(path, "utf8");
    const rendered = renderScript(script, (command) => runScriptCommand(coordinator, command));
    await expect(rendered).toMatchFileSnapshot(path);
  });
});
