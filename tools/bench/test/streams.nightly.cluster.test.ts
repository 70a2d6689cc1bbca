import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const main = fileURLToPath(new URL("../src/streams/main.ts", import.meta.url));

test("a small run prints the figures of each part, and says that Java is skipped", async () => {
  const args = [main, "--sdk-only", "--scale", "0.002"];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args);
  const partWith = (part: string, what: string) => {
    const detail = expect.objectContaining({ what, measured: expect.any(Number) });
    return { part, results: [{ name: "Sordini", details: expect.arrayContaining([detail]) }] };
  };
  const lines = stdout.trim().split("\n");
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    partWith("uniform", "whole process"),
    partWith("zipf", "whole process"),
    partWith("windows", "whole process"),
    partWith("failover", "slowest takeover"),
    partWith("state", "hydration rate"),
  ]);
  expect(stderr).toContain("SKIPPED: Kafka Streams");
}, 180_000);
