import type { LinkLatency, ProgressReport } from "@sordini/metadata";

interface ProgressMessage {
  readonly diskSustainedMs: number;
  readonly diskPeakMs: number;
  readonly slowLinks: LinkLatency[];
}

/** Converts the progress report of a heartbeat to its protobuf message. */
export function toProgressMessage(report: ProgressReport | undefined): ProgressMessage | null {
  if (report === undefined) return null;
  const { disk, slowLinks } = report;
  return { diskSustainedMs: disk.sustainedMs, diskPeakMs: disk.peakMs, slowLinks: [...slowLinks] };
}

/** Copies field by field, because spreading a decoded message loses its inherited defaults. */
export function toProgressReport(
  message: (Omit<ProgressMessage, "slowLinks"> & Pick<ProgressReport, "slowLinks">) | null,
): ProgressReport | undefined {
  if (message === null) return undefined;
  return {
    disk: { sustainedMs: message.diskSustainedMs, peakMs: message.diskPeakMs },
    slowLinks: message.slowLinks.map(({ brokerId, listener, sustainedMs, peakMs }) => {
      return { brokerId, listener, sustainedMs, peakMs };
    }),
  };
}
