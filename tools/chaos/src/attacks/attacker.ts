// The attacker's process. It is separate from the well-behaved clients, so that their latencies
// reflect the node and not the attacker's event loop.

import type { Target } from "./attack.ts";
import { attacks } from "./catalogue.ts";

const [name, targetText = "{}"] = process.argv.slice(2);
const attack = attacks.find((each) => each.name === name);
if (attack === undefined) throw new Error(`Unknown attack "${name}"`);
process.on("uncaughtException", (error) => {
  // A failing node can cause any socket error, and the attack must continue regardless.
  process.stderr.write(`${error.message}\n`);
});
const target = JSON.parse(targetText) as Target;
// On a busy machine, starting this process could otherwise use up all the time of a short attack.
const endsAtMs = target.endsAtMs + Math.round(performance.now());
const outcome = await attack.run({ ...target, endsAtMs });
process.stdout.write(outcome, () => process.exit(0));
