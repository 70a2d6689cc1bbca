import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AssertionError } from "../src/assert.ts";
import { EpochHistory, type EpochStart } from "../src/epoch-history.ts";

/** Parses text such as "1@0 3@10": epoch 1 starts at offset 0, and epoch 3 at offset 10. */
function parse(text: string): EpochHistory {
  if (text === "") return EpochHistory.empty;
  const entries = text.split(" ").map((entry): EpochStart => {
    const [epoch, start] = entry.split("@").map(Number) as [number, number];
    return { epoch, start };
  });
  return new EpochHistory(entries);
}

function render(history: EpochHistory): string {
  return history.entries.map(({ epoch, start }) => `${epoch}@${start}`).join(" ");
}

/** Applies a command such as "assign 3@10" to the history, and renders the result. */
function run(history: EpochHistory, command: string): string {
  const [verb, argument] = command.split(" ") as [string, string];
  switch (verb) {
    case "assign":
      return render(history.assign(parse(argument).entries[0] as EpochStart));
    case "truncateTo":
      return render(history.truncateTo(Number(argument)));
    case "startFrom":
      return render(history.startFrom(Number(argument)));
    case "endOf": {
      const { epoch, end } = history.endOf({ epoch: Number(argument), logEnd: 20 });
      return `${epoch} ends ${end}`;
    }
    default:
      throw new Error(`no command ${verb}`);
  }
}

/** `script` is a history and a command: "1@0 3@10 | assign 4@12". */
function check(name: string, script: string, expected: string): void {
  test(name, () => {
    const [history, command] = script.split("|").map((part) => part.trim()) as [string, string];
    expect(run(parse(history), command)).toBe(expected);
  });
}

describe("assign", () => {
  check("the first epoch", "| assign 4@0", "4@0");
  check("a log that does not begin at 0", "| assign 4@17", "4@17");
  check("a newer epoch", "1@0 | assign 3@10", "1@0 3@10");
  check("the latest epoch at a later offset changes nothing", "1@0 3@10 | assign 3@12", "1@0 3@10");
  check("replaces an epoch that wrote nothing (B29)", "1@0 3@10 | assign 4@10", "1@0 4@10");
  check("replaces it even if it is the only entry", "1@0 | assign 2@0", "2@0");

  test("rejects a decreasing epoch or offset (I21)", () => {
    expect(() => parse("3@10").assign({ epoch: 2, start: 12 })).toThrow(AssertionError);
    expect(() => parse("3@10").assign({ epoch: 4, start: 9 })).toThrow(AssertionError);
    expect(() => parse("3@10 3@12")).toThrow(AssertionError);
    expect(() => parse("3@10 4@10")).toThrow(AssertionError);
  });
});

describe("endOf, with log end offset 20 (KIP-279)", () => {
  check("the latest epoch ends at the log end", "1@0 3@10 | endOf 3", "3 ends 20");
  check("an older epoch ends where the next starts", "1@0 3@10 | endOf 1", "1 ends 10");
  check("a skipped epoch maps to the one below it", "1@0 3@10 | endOf 2", "1 ends 10");
  check("a future epoch maps to the latest one", "1@0 3@10 | endOf 9", "3 ends 20");
  check("an epoch older than the history is unknown", "3@10 | endOf 2", "-1 ends -1");
  check("an empty history", "| endOf 2", "-1 ends -1");
});

describe("truncateTo", () => {
  check("inside the newest epoch", "1@0 3@10 | truncateTo 15", "1@0 3@10");
  check("removes an epoch that starts at the offset", "1@0 3@10 | truncateTo 10", "1@0");
  check("across several epochs", "1@0 3@10 4@20 | truncateTo 5", "1@0");
  check("to nothing", "1@0 3@10 | truncateTo 0", "");
});

describe("startFrom", () => {
  check("inside an epoch, which now starts there", "1@0 3@10 4@20 | startFrom 12", "3@12 4@20");
  check("at an epoch's start", "1@0 3@10 4@20 | startFrom 10", "3@10 4@20");
  check("at the first start", "1@0 3@10 | startFrom 0", "1@0 3@10");
  check("before the first start", "3@10 | startFrom 5", "3@10");
  check("beyond the last start", "1@0 3@10 | startFrom 50", "3@50");
  check("of an empty history", "| startFrom 5", "");
});

test("epochOf and lastEpoch", () => {
  const history = parse("1@5 3@10");
  expect([4, 5, 9, 10, 99].map((offset) => history.epochOf(offset))).toEqual([-1, 1, 1, 3, 3]);
  expect(history.lastEpoch).toBe(3);
  expect(EpochHistory.empty.lastEpoch).toBe(-1);
});

// The reference model stores the epoch of every offset.
type Step =
  | { readonly kind: "append"; readonly epochsLater: number; readonly count: number }
  | { readonly kind: "truncate"; readonly back: number }
  | { readonly kind: "deletePrefix"; readonly ahead: number };

const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({
    kind: fc.constant("append" as const),
    epochsLater: fc.nat(3),
    count: fc.integer({ min: 1, max: 5 }),
  }),
  fc.record({ kind: fc.constant("truncate" as const), back: fc.nat(12) }),
  fc.record({ kind: fc.constant("deletePrefix" as const), ahead: fc.nat(6) }),
);

class ModelLog {
  start = 0;
  epochs: number[] = [];
  newest = 0;
  history = EpochHistory.empty;

  get end(): number {
    return this.start + this.epochs.length;
  }

  take(taken: Step): void {
    if (taken.kind === "append") {
      this.newest += taken.epochsLater;
      this.history = this.history.assign({ epoch: this.newest, start: this.end });
      for (let i = 0; i < taken.count; i++) this.epochs.push(this.newest);
    } else if (taken.kind === "truncate") {
      const kept = Math.max(0, this.epochs.length - taken.back);
      this.epochs.length = kept;
      this.history = this.history.truncateTo(this.end);
    } else {
      const gone = Math.min(taken.ahead, Math.max(0, this.epochs.length - 1));
      this.epochs.splice(0, gone);
      this.start += gone;
      this.history = this.history.startFrom(this.start);
    }
  }

  /** Returns the history that recovery would build by scanning the log. */
  rebuilt(): EpochHistory {
    let history = EpochHistory.empty;
    for (const [i, epoch] of this.epochs.entries()) {
      history = history.assign({ epoch, start: this.start + i });
    }
    return history;
  }
}

test("the history equals a rebuilt one after any appends, truncations and deletions", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
      const log = new ModelLog();
      for (const taken of steps) {
        log.take(taken);
        expect(render(log.history)).toBe(render(log.rebuilt()));
        for (const [i, epoch] of log.epochs.entries()) {
          expect(log.history.epochOf(log.start + i)).toBe(epoch);
        }
      }
    }),
  );
});
