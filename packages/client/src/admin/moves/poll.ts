import { movePollMsMax, movePollMsMin, movePollMsUsual } from "../../limits.ts";
import { checkOptionNames, checkTypes } from "../../options.ts";
import type { MoveProgress, MoveWaitOptions } from "../../types/move-admin.ts";
import { abortable, pause } from "../../waiting.ts";
import type { MoveContext } from "./context.ts";

/** The pause after a check is this many times as long as the check, to spare a large cluster. */
const pausePerCheck = 4;

/** Validates the options of a call that waits. `others` names its further options. */
export function checkWaitOptions(options: MoveWaitOptions, others: readonly string[] = []): void {
  checkOptionNames(options, { subject: "a wait", known: ["onProgress", "signal", ...others] });
  checkTypes(options, { onProgress: "function", signal: "signal" });
}

/** Repeats `check` until it returns null, which means that no work is left. */
export async function pollUntilDone(
  { runtime }: Pick<MoveContext, "runtime">,
  { onProgress, signal }: MoveWaitOptions,
  check: () => Promise<MoveProgress | null>,
): Promise<void> {
  const { clock } = runtime;
  // The interval starts short, because a small partition moves within milliseconds.
  for (let pauseMs = movePollMsMin; ; pauseMs = Math.min(2 * pauseMs, movePollMsUsual)) {
    signal?.throwIfAborted();
    const startMs = clock.monotonicMs();
    const progress = await abortable(check(), signal);
    if (progress === null) return;
    const sparingMs = Math.min(pausePerCheck * (clock.monotonicMs() - startMs), movePollMsMax);
    onProgress?.(progress);
    await pause(runtime, Math.max(pauseMs, sparingMs), signal);
  }
}
