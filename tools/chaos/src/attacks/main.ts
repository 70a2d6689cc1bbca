// The entry point of `npm run chaos:attacks`, which measures how a hostile client affects a node
// and its well-behaved clients.

import { parseArgs } from "node:util";
import type { AttackResult } from "./attack-run.ts";
import { runAttack } from "./attack-run.ts";
import { attacks } from "./catalogue.ts";
import { describeResults, describeRow, isHarmed } from "./table.ts";

const help = `npm run chaos:attacks -- [--only NAME,NAME] [--seconds N] [--list]

Starts a three-node cluster for each attack, measures a well-behaved producer and consumer before
and during the attack, and prints a table. Exits with 1 if an attack did harm: a node died or grew
too much, a controller session was lost, an election occurred, a client failed or a record was lost.
`;
const secondsDefault = "10";

process.exitCode = await main();

async function main(): Promise<number> {
  const { values } = parseArgs({
    options: {
      only: { type: "string" },
      seconds: { type: "string", default: secondsDefault },
      list: { type: "boolean", default: false },
      help: { type: "boolean", default: false },
    },
  });
  if (values.help) return print(help);
  const names = values.only?.split(",") ?? attacks.map(({ name }) => name);
  if (values.list)
    return print(attacks.map(({ name, description }) => `${name}: ${description}\n`).join(""));
  const results: AttackResult[] = [];
  for (const name of names) {
    const attack = attacks.find((each) => each.name === name);
    if (attack === undefined) {
      process.stderr.write(`Unknown attack "${name}"; use --list to see all attacks\n`);
      return 2;
    }
    print(`${name}: ${attack.description}\n`);
    const result = await runAttack(attack, Number(values.seconds) * 1000);
    results.push(result);
    print(`  ${result.outcome}${result.error === null ? "" : `; ${result.error}`}\n`);
    print(`${describeRow(result)}\n`);
  }
  print(`${describeResults(results)}\n`);
  return results.some(isHarmed) ? 1 : 0;
}

function print(text: string): number {
  process.stdout.write(text);
  return 0;
}
