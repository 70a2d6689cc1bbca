import { execFileSync } from "node:child_process";
import { crc32c } from "@sordini/base";
import { expect, test } from "vitest";
import { hasNativeCrc, systemCrc32c } from "../src/crc.ts";

const bytes = new Uint8Array(1_000).fill(7);

test("the native CRC is used if it is installed", () => {
  expect([hasNativeCrc, systemCrc32c(bytes, 5)]).toEqual([true, crc32c(bytes, 5)]);
});

test("JavaScript computes the CRC if the native module cannot be loaded", () => {
  const program = `
    const { hasNativeCrc, systemCrc32c } = await import(process.argv[1]);
    console.log(JSON.stringify([hasNativeCrc, systemCrc32c(new Uint8Array(1000).fill(7), 5)]));`;
  const module = new URL("../src/crc.ts", import.meta.url).href;
  const args = ["--no-addons", "--input-type=module", "--eval", program, module];
  const printed = execFileSync(process.execPath, args, { encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual([false, crc32c(bytes, 5)]);
});
