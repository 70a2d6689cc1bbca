import { describe, expect, test } from "vitest";
import { Disk } from "../src/disk.ts";

const peer = (nodeId: number): { nodeId: number; directoryId: string } => ({
  nodeId,
  directoryId: `a${nodeId}`,
});

describe("Disk", () => {
  test("a confirmation does not cover entries that were truncated in the meantime (B9)", () => {
    const disk = new Disk({ term: 1, vote: null });
    const old = disk.issueWrite({ lastIndex: 10, hardState: false }, 0);
    disk.truncateTo(7);
    const next = disk.issueWrite({ lastIndex: 8, hardState: false }, 0);
    expect(disk.confirm(old)).toBe(7);
    expect(disk.confirm(next)).toBe(8);
  });

  test("a confirmation covers all earlier writes, and a repeated one is ignored", () => {
    const disk = new Disk({ term: 1, vote: null });
    disk.issueWrite({ lastIndex: 3, hardState: false }, 0);
    const second = disk.issueWrite({ lastIndex: 5, hardState: false }, 0);
    expect(disk.confirm(second)).toBe(5);
    expect(disk.confirm(1)).toBeNull();
    expect(() => disk.confirm(3)).toThrow(/never issued/);
  });

  test("messages wait for the newest hard state only", () => {
    const disk = new Disk({ term: 1, vote: null });
    expect(disk.hardStateGate).toBe(0);
    disk.setHardState({ term: 2, vote: peer(1) });
    const gate = disk.issueWrite({ lastIndex: 0, hardState: true }, 0);
    disk.issueWrite({ lastIndex: 1, hardState: false }, 0);
    expect(disk.hardStateGate).toBe(gate);
    disk.confirm(gate);
    expect(disk.hardStateGate).toBe(0);
  });

  test("the term never decreases (I2), and there is one vote per term (I1)", () => {
    const disk = new Disk({ term: 2, vote: peer(1) });
    expect(() => disk.setHardState({ term: 1, vote: null })).toThrow(/I2/);
    expect(() => disk.setHardState({ term: 2, vote: peer(2) })).toThrow(/I1/);
  });
});
