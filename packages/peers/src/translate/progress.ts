import type { LinkLatency, ProgressReport } from "@sordini/metadata";

interface ProgressMessage {
  readonly diskSustainedMs: number;
  readonly diskPeakMs: number;
  readonly syncSustainedMs: number;
  readonly syncPeakMs: number;
  readonly slowLinks: LinkLatency[];
  readonly waitedFor: number[];
  readonly stallMs: number;
}

/** Converts the progress report of a heartbeat to its protobuf message. */
export function toProgressMessage(report: ProgressReport | undefined): ProgressMessage | null {
  if (report === undefined) return null;
  const { disk, sync, slowLinks, waitedFor, stallMs } = report;
  return {
    diskSustainedMs: disk.sustainedMs,
    diskPeakMs: disk.peakMs,
    syncSustainedMs: sync.sustainedMs,
    syncPeakMs: sync.peakMs,
    slowLinks: [...slowLinks],
    waitedFor: [...waitedFor],
    stallMs,
  };
}

/** Copies field by field, because spreading a decoded message loses its inherited defaults. */
export function toProgressReport(
  message:
    | (Omit<ProgressMessage, keyof ProgressReport> & Omit<ProgressReport, "disk" | "sync">)
    | null,
): ProgressReport | undefined {
  if (message === null) return undefined;
  return {
    disk: { sustainedMs: message.diskSustainedMs, peakMs: message.diskPeakMs },
    sync: { sustainedMs: message.syncSustainedMs, peakMs: message.syncPeakMs },
    slowLinks: message.slowLinks.map(({ brokerId, sustainedMs, peakMs }) => {
      return { brokerId, sustainedMs, peakMs };
    }),
    waitedFor: message.waitedFor,
    stallMs: message.stallMs,
  };
}
