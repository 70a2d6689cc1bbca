// The plan of a reset or a purge holds only for the offsets that its preview has seen.

import * as v from "valibot";
import { wholeNumber } from "./inputs.ts";

/** The rows of a preview. Its target is not resolved again, because records may have arrived. */
export const offsetPlan = v.array(
  v.object({
    topic: v.string(),
    partition: wholeNumber,
    offset: wholeNumber,
    previousOffset: v.nullable(wholeNumber),
  }),
);

/** Returns the offsets for the SDK, which refuses them if a previous offset has changed. */
export function fromPlan(plan: v.InferOutput<typeof offsetPlan>) {
  return plan.map(({ previousOffset, ...row }) => ({ ...row, expectedOffset: previousOffset }));
}
