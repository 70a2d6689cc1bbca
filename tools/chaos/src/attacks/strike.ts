// The process of a strike: the good clients beside it are measured in another one, so that what is
// measured is the node and not the attacker.

import type { Target } from "./attack.ts";
import { attacks } from "./catalogue.ts";

const [name, targetText = "{}"] = process.argv.slice(2);
const attack = attacks.find((each) => each.name === name);
if (attack === undefined) throw new Error(`there is no attack ${name}`);
process.on("uncaughtException", (error) => {
  // An attack on a node that falls sees every error that there is, and goes on.
  process.stderr.write(`${error.message}\n`);
});
const outcome = await attack.strike(JSON.parse(targetText) as Target);
process.stdout.write(outcome, () => process.exit(0));
