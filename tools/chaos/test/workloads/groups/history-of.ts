import type {
  GroupHistory,
  MemberEvent,
  Step,
  StoredCommit,
} from "../../../src/workloads/groups/events.ts";

/**
 * Builds a history from statements that are separated by ";" and happen 10 ms apart:
 * `MEMBER assigned PARTITION EPOCH`, `MEMBER released PARTITION`, `MEMBER killed`, `MEMBER
 * processed PARTITION OFFSET...`, `MEMBER committed PARTITION OFFSET`, `log stored PARTITION
 * OFFSET`, `log ends END...`, `step KIND VICTIM` (until the next step), `wait MS`.
 */
export function historyOf(text: string): GroupHistory {
  const events: MemberEvent[] = [];
  const commits: StoredCommit[] = [];
  const starts: Omit<Step, "toMs">[] = [];
  let ends = [0];
  const statements = text.split(";").map((statement) => statement.trim().split(" "));
  let endMs = 0;
  for (const [member = "", kind = "", ...words] of statements) {
    const atMs = endMs;
    endMs += member === "wait" ? Number(kind) : 10;
    if (member === "wait") continue;
    const [partition = 0, ...offsets] = words.map(Number);
    const [offset = 0] = offsets;
    const fields: Readonly<Record<string, object>> = {
      assigned: { partitions: [partition], epoch: offset },
      released: { partitions: [partition] },
      processed: { partition, offsets },
      committed: { partition, offset },
    };
    const step = { kind: kind as Step["kind"], victim: words[0] ?? null, lineup: "sordini" };
    if (member === "step") starts.push({ ...step, fromMs: atMs });
    else if (kind === "ends") ends = words.map(Number);
    else if (kind === "stored") commits.push({ partition, offset, atMs });
    else events.push({ kind, member, atMs, ...fields[kind] } as MemberEvent);
  }
  const steps = starts.map((step, i) => ({ ...step, toMs: starts[i + 1]?.fromMs ?? endMs }));
  return { events, commits, steps, ends };
}
