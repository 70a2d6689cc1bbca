import { backoffMs } from "@sordini/base";
import { movePollMsMax, movePollMsMin, movePollMsDefault } from "../../limits.ts";
import * as is from "../../options/option-schemas.ts";
import { checkOptionNames, checkTypes } from "../../options/options.ts";
import type { MoveProgress, MoveWaitOptions } from "../../types/move-admin.ts";
import { abortable, pause } from "../../retries/waiting.ts";
import type { MoveContext } from "./context.ts";
import { OverallRate } from "./overall-rate.ts";

/** A pause lasts at least this many times as long as a check, to limit the load on the cluster. */
const pauseToCheckRatio = 4;
/** The interval starts short, because a small partition moves within milliseconds. */
const pauses = { firstMs: movePollMsMin, growth: 2, maxMs: movePollMsDefault };

/** Validates the options of a call that waits. `others` names its further options. */
export function checkWaitOptions(options: MoveWaitOptions, others: readonly string[] = []): void {
  checkOptionNames(options, { subject: "a wait", known: ["onProgress", "signal", ...others] });
  checkTypes(options, { onProgress: is.callback, signal: is.signal });
}

/** Repeats `check` until it returns null, which means that no work is left. */
export async function pollUntilDone(
  { runtime }: Pick<MoveContext, "runtime">,
  { onProgress, signal }: MoveWaitOptions,
  check: () => Promise<MoveProgress | null>,
): Promise<void> {
  const { clock } = runtime;
  const rate = new OverallRate();
  for (let poll = 1; ; poll++) {
    signal?.throwIfAborted();
    const startMs = clock.monotonicMs();
    const progress = await abortable(check(), signal);
    if (progress === null) return;
    const checkMs = clock.monotonicMs() - startMs;
    const minMs = Math.min(pauseToCheckRatio * checkMs, movePollMsMax);
    onProgress?.(rate.correct(progress, startMs));
    await pause(runtime, backoffMs(poll, { ...pauses, minMs }), signal);
  }
}
