// `npm run chaos:attacks`: what a stranger can do to a node of a healthy cluster, and what good
// clients notice of it.

import { parseArgs } from "node:util";
import type { AttackResult } from "./attack-run.ts";
import { runAttack } from "./attack-run.ts";
import { attacks } from "./catalogue.ts";
import { describeResults, describeRow, isHarmed } from "./table.ts";

const help = `npm run chaos:attacks -- [--only NAME,NAME] [--seconds N] [--list]

Starts a cluster of three real processes for each attack, measures a good producer and a good
consumer before and beside it, and prints a table. Exit code 1: a node was harmed (it died, lost
its controller session or an acknowledged record).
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
  if (values.help) return say(help);
  const names = values.only?.split(",") ?? attacks.map(({ name }) => name);
  if (values.list) return say(attacks.map(({ name, what }) => `${name}: ${what}\n`).join(""));
  const results: AttackResult[] = [];
  for (const name of names) {
    const attack = attacks.find((each) => each.name === name);
    if (attack === undefined) {
      process.stderr.write(`there is no attack "${name}"; --list names them\n`);
      return 2;
    }
    say(`${name}: ${attack.what}\n`);
    const result = await runAttack(attack, Number(values.seconds) * 1000);
    results.push(result);
    say(`  ${result.outcome}${result.trouble === null ? "" : `; ${result.trouble}`}\n`);
    say(`${describeRow(result)}\n`);
  }
  say(`${describeResults(results)}\n`);
  return results.some(isHarmed) ? 1 : 0;
}

function say(text: string): number {
  process.stdout.write(text);
  return 0;
}
