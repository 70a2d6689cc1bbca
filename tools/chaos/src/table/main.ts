// The entry point of `npm run task chaos:table`, which runs the same faults against either product.

import { execFileSync } from "node:child_process";
import { kafkaVersion } from "@sordini/toolkit/java";
import { checkSystemFaults } from "../disks/system-faults.ts";
import { errorMessageOf } from "../support/errors.ts";
import { measure } from "./measure.ts";
import { products } from "./products.ts";
import { saveResult } from "./results.ts";
import { scenarios } from "./scenarios.ts";

const usage = `Usage: npm run task chaos:table -- sordini|kafka [FAULT...]

Measures the records lost and the seconds without writes under each fault (default: all), and
updates the table in docs/how-we-test.md. It needs Linux and cc, and for Kafka also Java and Maven.

${scenarios.map(({ name, title }) => `  ${name.padEnd(20)}${title}\n`).join("")}`;

process.exitCode = await main(process.argv.slice(2));

async function main([first, ...names]: readonly string[]): Promise<number> {
  const product = products.find((each) => each === first);
  const chosen = scenarios.filter(({ name }) => names.length === 0 || names.includes(name));
  if (product === undefined || chosen.length < names.length || checkSystemFaults() !== null) {
    process.stderr.write(usage);
    return first === "--help" ? 0 : 2;
  }
  const version = product === "kafka" ? kafkaVersion : currentCommit();
  let exitCode = 0;
  for (const scenario of chosen) {
    const error = await errorMessageOf(async () => {
      const measured = await measure(product, scenario);
      const date = new Date().toISOString().slice(0, 10);
      saveResult(product, scenario.name, { ...measured, version, date });
      process.stdout.write(`${scenario.name}: ${JSON.stringify(measured)}\n`);
      if (product === "sordini" && (measured.lost !== 0 || !measured.hasResumed)) exitCode = 1;
    });
    if (error === null) continue;
    process.stderr.write(`${scenario.name} was not measured: ${error}\n`);
    exitCode = 1;
  }
  return exitCode;
}

function currentCommit(): string {
  return execFileSync("git", ["rev-parse", "--short", "HEAD"], { encoding: "utf8" }).trim();
}
