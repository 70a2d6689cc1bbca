import { backoffMsDefault } from "../limits.ts";
import { checkNumbers, checkTypes, checkOptionNames } from "../options.ts";
import type { RunOptions } from "../types/group.ts";

export interface RunSettings extends Required<Pick<RunOptions, "concurrency" | "orderBy">> {
  readonly deadLetter: string | undefined;
  readonly onError: RunOptions["onError"];
  readonly attempts: number;
  readonly backoffMsFirst: number;
  readonly backoffMsMax: number;
}

/** Validates the options of `run` and applies defaults. Throws INVALID_CONFIG. */
export function runSettings(options: RunOptions): RunSettings {
  const known = ["concurrency", "orderBy", "retry", "deadLetter", "onError", "signal"];
  checkOptionNames(options, { subject: "run", known });
  checkTypes(options, { orderBy: ["partition", "key"], onError: "function", signal: "signal" });
  const { deadLetter: topic, onError } = options;
  const deadLetter = typeof topic === "string" ? topic : topic?.name;
  checkTypes({ deadLetter: deadLetter ?? topic }, { deadLetter: "string" });
  const { concurrency = 1, orderBy = "partition", retry = { attempts: 1 } } = options;
  checkOptionNames(retry, {
    subject: "retry",
    known: ["attempts", "backoffMs"],
    required: ["attempts"],
  });
  const { attempts, backoffMs = backoffMsDefault } = retry;
  const [backoffMsFirst = Number.NaN, backoffMsMax = backoffMsFirst] = [backoffMs].flat();
  checkNumbers({ concurrency }, { concurrency: 1 });
  if (attempts !== Number.POSITIVE_INFINITY) checkNumbers({ attempts }, { attempts: 1 });
  checkNumbers({ backoffMs: backoffMsFirst }, { backoffMs: 0 });
  checkNumbers({ backoffMs: backoffMsMax }, { backoffMs: backoffMsFirst });
  return { concurrency, orderBy, attempts, backoffMsFirst, backoffMsMax, deadLetter, onError };
}
