import { expect, test } from "vitest";
import { type HistoryEvent, unknownRecord } from "../src/history/history.ts";
import { checkHistory, violationsMax } from "../src/history/log-history.ts";

// Histories have one producer and are written in this notation:
//
// - "0>": record 0 is sent. With "0>>", the producer is idempotent.
// - "0=1/5": it is acknowledged at offset 5 of partition 1.
// - "0!" and "0~": it fails, definitely or with an unknown outcome.
// - "r:0@1/5": reader r reads it there. "r:?@1/5" reads a record that was never sent.
// - "r#1/5": r receives 5 as the latest offset of partition 1.
// - "x-1/5": the records of partition 1 below offset 5 may have expired.
// - "r.": r has read everything.
//
// Events are one millisecond apart, except for those within parentheses.
function history(text: string): HistoryEvent[] {
  let nowMs = 0;
  let isOneMoment = false;
  return text.split(" ").map((word): HistoryEvent => {
    if (word.startsWith("(")) isOneMoment = true;
    const event = eventOf(word.replaceAll(/[()]/g, ""), nowMs);
    if (word.endsWith(")")) isOneMoment = false;
    if (!isOneMoment) nowMs++;
    return event;
  });
}

function eventOf(word: string, atMs: number): HistoryEvent {
  const name = Number.parseInt(word, 10);
  if (word.endsWith(">>")) return { kind: "sent", atMs, name, producer: 0, once: true };
  if (word.endsWith(">")) return { kind: "sent", atMs, name, producer: 0 };
  if (word.endsWith("!")) return { kind: "failed", atMs, name, error: "no", definite: true };
  if (word.endsWith("~")) return { kind: "failed", atMs, name, error: "no" };
  if (word.endsWith(".")) return { kind: "readToEnd", atMs, reader: word.slice(0, -1) };
  const [subject = "", what = "", record, partition, offset] =
    /^(\w+)([=:#-])(?:([\d?]+)@)?(\d+)\/(\d+)$/.exec(word)?.slice(1) ?? [];
  const position = { partition: Number(partition), offset: Number(offset) };
  if (what === "=") return { kind: "acknowledged", atMs, name: Number(subject), ...position };
  if (what === "#") return { kind: "listed", atMs, reader: subject, ...position };
  if (what === "-") return { kind: "expired", atMs, ...position };
  const read = record === "?" ? unknownRecord : Number(record);
  return { kind: "read", atMs, reader: subject, name: read, ...position };
}

function check(what: string, events: string, violated: readonly string[]): void {
  test(what, () => {
    const found = checkHistory(history(events)).violations.map((violation) => violation.checker);
    expect([...new Set(found)].sort()).toEqual(violated);
  });
}

check("a clean run", "0> 0=0/0 1> 1=0/1 r:0@0/0 r:1@0/1", []);
check("two readers agree", "0> 1> r:0@0/0 s:0@0/0 s:1@0/1 r:1@0/1", []);
check("a record is read before its acknowledgement arrives", "0> r:0@0/0 0=0/0", []);
check("an unacknowledged record may be missing", "0> 1> 1=0/0 r:1@0/0", []);
check("a retry may append twice", "0> 0=0/1 1> 1=0/2 r:0@0/0 r:0@0/1 r:1@0/2", []);
check("an acknowledged record is missing", "0> 0=0/0 1> 1=0/1 r:1@0/1", ["NoAcknowledgedLoss"]);
check("a record may expire before it is read", "0> 0=0/0 1> 1=0/1 r:1@0/1 x-0/1", []);
check("expiry does not cover later records", "0> 0=0/1 x-0/1", ["NoAcknowledgedLoss"]);
check("expiry does not cover an overwritten record", "0> 0=0/0 1> r:1@0/0 x-0/1", [
  "NoAcknowledgedLoss",
]);
check("a record is read at the wrong offset", "0> 0=0/5 r:0@0/0", ["NoAcknowledgedLoss"]);
check("two records are swapped", "0> 1> r:1@0/0 r:0@0/1", ["OrderKept"]);
check("two readers reveal swapped records", "0> 1> r:0@0/7 s:1@0/3", ["OrderKept"]);
check("a record that timed out may be stored late", "0> 1> 0~ r:1@0/0 r:0@0/1", []);
check("a record that timed out is stored early", "0> 1> 1~ r:1@0/0 r:0@0/1", ["OrderKept"]);
check("an idempotent record is stored late", "0>> 1>> 0~ r:1@0/0 r:0@0/1", ["OrderKept"]);
check("partitions have no common order", "0> 1> r:1@0/0 r:0@1/0", []);
check("an offset changes its record", "0> 1> r:0@0/0 s:1@0/0", ["OneRecordPerOffset"]);
check("a reader goes back", "0> 1> r:1@0/1 r:0@0/0", ["ReadsAscend"]);
check("a reader sees an offset twice", "0> r:0@0/0 r:0@0/0", ["ReadsAscend"]);
check("a record was never sent", "r:?@0/0", ["OnlyWhatWasSent"]);
check("a record is read before it is sent", "0> r:0@0/0 r:1@0/1", ["OnlyWhatWasSent"]);

check("A was acknowledged before B was sent", "0> 0=0/1 1> r:1@0/0 r:0@0/1", [
  "OrderKept",
  "RealTimeOrder",
]);
check("A was not yet acknowledged", "(1> 0>) 1=0/1 0=0/0 r:0@0/0 r:1@0/1", []);
check("A was acknowledged as B was sent", "0> (0=0/1 1>) r:1@0/0 r:0@0/1", ["OrderKept"]);
check("a failed record is read", "0> 0! r:0@0/0", ["NoReadOfFailed"]);
check("a record with an unknown outcome may be read", "0> 0~ r:0@0/0", []);
check("a reader skips a record that another read", "0> 1> 2> r:0@0/0 r:1@0/1 s:0@0/0 s:2@0/2", [
  "NothingSkipped",
]);
check("a reader may skip expired records", "0> 1> r:0@0/0 r:1@0/1 s:1@0/1 s. x-0/1", []);
check("a reader skips more than has expired", "0> 1> 2> r:0@0/0 r:1@0/1 r:2@0/2 s:2@0/2 s. x-0/1", [
  "NothingUnseen",
]);
check("a gap is allowed if every reader has it", "0> 1> r:0@0/0 r:1@0/9 s:0@0/0 s:1@0/9", []);
check("a last record is read and then gone", "0> 1> r:0@0/0 r:1@0/1 s:0@0/0 s.", ["NothingUnseen"]);
check("a first record is read and then gone", "0> 1> r:0@0/0 r:1@0/1 s:1@0/1 s.", [
  "NothingUnseen",
]);
check("a whole partition is unseen", "0> 1> r:0@0/0 s:1@1/0 r.", ["NothingUnseen"]);
check("only a complete reader must see everything", "0> 1> r:0@0/0 r:1@0/1 s:0@0/0 r.", []);
check("a latest offset goes back", "r#0/7 r#1/2 r#0/6", ["LatestAscends"]);
check("latest offsets are tracked per client", "r#0/7 s#0/6 s#0/6 r#0/8", []);

test("duplicates of a non-idempotent producer are counted but allowed", () => {
  expect(checkHistory(history("0> 0=0/1 r:0@0/0 r:0@0/1 s:0@0/0 s:0@0/1"))).toMatchObject({
    acknowledged: 1,
    read: 1,
    lost: 0,
    reordered: 0,
    duplicated: 1,
    violations: [],
  });
});

test("all violations are counted, and only the first ones are listed", () => {
  const names = Array.from({ length: 1000 }, (_, name) => name);
  const events = names.map((name) => `${name}> ${name}=0/${name}`).join(" ");
  const { lost, violationCount, violations } = checkHistory(history(events));
  expect({ lost, violationCount }).toEqual({ lost: 1000, violationCount: 1000 });
  expect(violations).toHaveLength(violationsMax);
  expect(violations[0]?.text).toBe("record 0 was acknowledged at 0/0 and was never read");
});
