import { jobOperatorShape } from "../run/profiles.ts";
import type { Focus } from "../run/focus.ts";
import { schedulerFocus } from "./scheduler-focus.ts";

/** An operator retries, promotes and removes jobs while their brokers are killed. */
export const jobsFocus = {
  ...schedulerFocus,
  shape: { ...schedulerFocus.shape, ...jobOperatorShape, scheduleWriters: 0 },
} satisfies Focus;
