import type { Attack } from "./attack.ts";
import { batchAttacks } from "./kafka/batches.ts";
import { connectionAttacks } from "./kafka/connections.ts";
import { expensiveAttacks } from "./kafka/expensive.ts";
import { floodAttacks } from "./kafka/floods.ts";
import { malformedAttacks } from "./kafka/malformed.ts";
import { messageAttacks } from "./messages.ts";
import { forgeryAttacks } from "./forgeries.ts";
import { streamAttacks } from "./streams.ts";
import { unauthenticatedAttacks } from "./unauthenticated.ts";

/** All attacks, in the order in which they run. */
export const attacks: readonly Attack[] = [
  ...streamAttacks,
  ...messageAttacks,
  ...batchAttacks,
  ...forgeryAttacks,
  ...malformedAttacks,
  ...connectionAttacks,
  ...floodAttacks,
  ...expensiveAttacks,
  ...unauthenticatedAttacks,
];
