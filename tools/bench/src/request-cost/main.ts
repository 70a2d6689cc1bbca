// `npm run task bench:requests`: measures what a small request costs in each layer of the brokers.

import { basename } from "node:path";
import type { Runtime } from "node:inspector";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { type Workload, workloads } from "./clients.ts";
import { type Account, layerOf, RequestCost, totalOf } from "./measure.ts";

const help = `Runs three brokers in memory, and prints the CPU time and allocations per request.
The figures leave out system calls, Node's streams and grpc-js.

Usage: npm run task bench:requests [-- options]

Options:
  --only NAME     Run only many-waiting, one-by-one or fan-out; can be repeated
  --functions     List the most expensive functions instead of the layers
  --scale FACTOR  Multiply the number of requests by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text
`;

const requestsPerRound = 20_000;
const cpuRounds = 3;
const rowsMax = 60;

try {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    functions: { type: "boolean" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  const requests = requestsPerRound * scaleOf(values.scale, false);
  const nameOf = values.functions === true ? functionOf : layerOf;
  const chosen = values.help === true ? [] : chooseByName(workloads, values.only ?? []);
  if (values.help === true) process.stdout.write(help);
  for (const workload of chosen) {
    await report(workload, await RequestCost.start(workload, { requests, nameOf }));
  }
} catch (error) {
  process.stderr.write(`bench:requests: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function report({ name }: Workload, cost: RequestCost): Promise<void> {
  const rounds: Account[] = [];
  for (let i = 0; i < cpuRounds; i++) rounds.push(await cost.cpuMicros());
  // Other programs can only add to the time, so the fastest round is the most accurate.
  const [cpu] = rounds.toSorted((a, b) => totalOf(a) - totalOf(b)) as [Account];
  const bytes = await cost.allocatedBytes();
  const row = (label: string, micros = 0, allocated = 0): string =>
    `${micros.toFixed(1).padStart(8)}${allocated.toFixed(0).padStart(8)}  ${label}\n`;
  const weightOf = (key: string): number =>
    (cpu.get(key) ?? 0) / totalOf(cpu) + (bytes.get(key) ?? 0) / totalOf(bytes);
  const keys = [...new Set([...cpu.keys(), ...bytes.keys()])];
  const largest = keys.toSorted((a, b) => weightOf(b) - weightOf(a)).slice(0, rowsMax);
  process.stdout.write(`      µs   bytes  ${name}\n`);
  for (const key of largest) process.stdout.write(row(key, cpu.get(key), bytes.get(key)));
  process.stdout.write(`${row("total", totalOf(cpu), totalOf(bytes))}\n`);
}

function functionOf({ functionName, url, lineNumber }: Runtime.CallFrame): string {
  return `${functionName} ${basename(url)}:${lineNumber + 1}`;
}
