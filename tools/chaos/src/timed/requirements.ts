import { existsSync } from "node:fs";
import { whyNoLoopDisks } from "../disks/loop-disk.ts";
import type { FaultKind, Need } from "../faults/fault.ts";

export interface Skipped {
  readonly fault: string;
  readonly why: string;
}

export interface Possible {
  readonly kinds: readonly FaultKind[];
  readonly skipped: readonly Skipped[];
}

export interface Circumstances {
  /** A scratch directory for testing what the machine supports. */
  readonly folder: string;
  readonly durability: "fsync" | "page-cache";
}

/** Splits `wanted` into the faults that this machine and run support, and those to skip. */
export async function possibleFaults(
  wanted: readonly FaultKind[],
  { folder, durability }: Circumstances,
): Promise<Possible> {
  const reasons: Record<Need, string | null> = {
    disks: wanted.some(({ needs }) => needs.includes("disks"))
      ? await whyNoLoopDisks(folder)
      : null,
    fsync: durability === "fsync" ? null : "page-cache durability does not survive this fault",
    procfs: hasProcfs() ? null : "this fault needs /proc to inspect sockets and processes",
  };
  const kinds: FaultKind[] = [];
  const skipped: Skipped[] = [];
  for (const kind of wanted) {
    const why = kind.needs.map((need) => reasons[need]).find((reason) => reason !== null);
    if (why === undefined) kinds.push(kind);
    else skipped.push({ fault: kind.name, why });
  }
  return { kinds, skipped };
}

/** Returns true if /proc is available. The proxies need it to find the source of a connection. */
export function hasProcfs(): boolean {
  return existsSync("/proc/net/tcp");
}
