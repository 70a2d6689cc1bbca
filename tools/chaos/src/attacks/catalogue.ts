import type { Attack } from "./attack.ts";
import { batchAttacks } from "./batches.ts";
import { crowdAttacks } from "./kafka/crowds.ts";
import { floodAttacks } from "./kafka/floods.ts";
import { nonsenseAttacks } from "./kafka/nonsense.ts";
import { messageAttacks } from "./messages.ts";
import { strangerAttacks } from "./strangers.ts";
import { streamAttacks } from "./streams.ts";

/** Every attack, in the order of a run. */
export const attacks: readonly Attack[] = [
  ...streamAttacks,
  ...messageAttacks,
  ...batchAttacks,
  ...strangerAttacks,
  ...nonsenseAttacks,
  ...crowdAttacks,
  ...floodAttacks,
];
