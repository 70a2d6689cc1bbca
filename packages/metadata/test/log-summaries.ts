import type { LogSummary } from "../src/index.ts";

/**
 * Builds a log from the leader epoch of each record. `..113+4` has two deleted records, two of
 * epoch 1 and one of epoch 3, and has begun epoch 4 without writing a record.
 */
export function summaryOf(text: string, brokerId = 1): LogSummary {
  const [records = "", begun = ""] = text.split("+");
  const digits = (records + begun).split("");
  const epochs = digits.flatMap((digit, start) =>
    digit === "." || digit === digits[start - 1] ? [] : { epoch: Number(digit), start },
  );
  return { brokerId, logStart: records.lastIndexOf(".") + 1, logEnd: records.length, epochs };
}
