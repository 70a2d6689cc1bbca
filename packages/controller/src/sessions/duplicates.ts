import type { BrokerImage, Registration } from "@sordini/metadata";

/** The process that currently holds a broker id. */
export interface Holder {
  /** Its registration in the metadata log. */
  readonly known: BrokerImage | undefined;
  /** The registration of its open session. */
  readonly session: Registration | undefined;
}

/**
 * Returns the reason why a process may not register with this broker id, or null if it may. If two
 * processes use the same id, one must win permanently, or they would keep fencing each other.
 *
 * - A process that had a session and finds a newer incarnation registered has been replaced
 *   (KIP-903).
 * - A new process that holds all directories of the previous one has acquired their locks, so the
 *   previous one is dead. The new process is accepted immediately.
 * - A new process with different directories is either a misconfigured second machine or the same
 *   machine with a new disk. It must wait until the other session has ended.
 */
export function checkDuplicateRegistration(
  { brokerId, incarnationId, directoryIds, previousBrokerEpoch }: Registration,
  { known, session }: Holder,
): string | null {
  if (
    previousBrokerEpoch >= 0 &&
    known !== undefined &&
    known.incarnationId !== incarnationId &&
    known.brokerEpoch > previousBrokerEpoch
  ) {
    return `A newer process has replaced this one as broker ${brokerId}`;
  }
  const holder = session ?? (known?.fenced === false ? known : undefined);
  if (holder === undefined || holder.incarnationId === incarnationId) return null;
  if (holder.directoryIds.every((directoryId) => directoryIds.includes(directoryId))) return null;
  return (
    `Another process with different log directories is running as broker ${brokerId}. Give ` +
    "this process a different node.id, or wait until the other session has expired"
  );
}
