import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

/** This script runs with a limit of 64 descriptors. It uses them all and then opens files. */
const script = `
import fs from "node:fs";
import { NodeFiles } from "@sordini/node-ports/src/files/node-files.ts";
import { spareDescriptors } from "@sordini/node-ports/src/files/spare-descriptors.ts";
const directory = process.argv.at(-1);
const files = new NodeFiles();
spareDescriptors.fill();
const taken = [];
try { for (;;) taken.push(fs.openSync("/dev/null")); } catch (error) { console.log(error.code); }
const file = await files.open(directory + "/a", "create");
await file.write([new Uint8Array(3)], 0);
await file.close();
await files.syncDirectory(directory);
console.log((await files.list(directory)).map(({ name, sizeBytes }) => name + sizeBytes).join());
setTimeout(() => taken.splice(0, 30).forEach((each) => fs.closeSync(each)), 300);
const more = [];
for (let i = 0; i < 20; i++) more.push(await files.open(directory + "/" + i, "create"));
console.log(more.length);
`;

test.runIf(process.platform === "linux")(
  "when descriptors run out, opens use the spares and then wait for free descriptors",
  () => {
    const directory = mkdtempSync(join(tmpdir(), "sordini-spares-"));
    const source = script.replaceAll("@sordini/node-ports", join(import.meta.dirname, "../.."));
    const node = [process.execPath, "--input-type=module", "--eval", source, "--", directory];
    const limited = ["-c", 'ulimit -n 64; exec "$@"', "sh", ...node];
    const printed = execFileSync("/bin/sh", limited, { encoding: "utf8", timeout: 20_000 });
    rmSync(directory, { recursive: true });
    expect(printed.trim().split("\n")).toEqual(["EMFILE", "a3", "20"]);
  },
);
