import { openFilesLimit } from "@sordini/platform";

// This module divides the process's file descriptors between segment files and connections, so that
// a flood of connections cannot take the descriptors that the logs need.

/** How the descriptors of this process are divided. */
export interface DescriptorShares {
  /** The soft limit of the process, or an assumed value if it cannot be read. */
  readonly limit: number;
  /** The number of segment files that a log directory may keep open. */
  readonly openFilesMax: number;
  /** The number of connections that all listeners together may accept. */
  readonly connectionsMax: number;
}

/**
 * A conservative fallback. Node raises the soft limit to the hard limit, which is usually larger.
 */
const limitAssumed = 1024;
/** Reserved for LevelDB, journals, directory syncs, standard streams and peer connections. */
const reservedDescriptors = 96;
/** The minimum for segment files and for connections, however low the limit is. */
const shareMin = 16;
const segmentFilesMax = 32_768;
/**
 * Slightly more than half, so that 20,000 descriptors keep the active segments of 10,000 partitions
 * open. Reopening a file takes longer than writing a small batch.
 */
const openFilesShare = 0.55;

/** Gives about half of `limit` to segment files and the rest to connections. */
export function shareDescriptors(limit: number): DescriptorShares {
  const free = Math.max(limit - reservedDescriptors, 0);
  const openFilesMax = Math.min(
    Math.max(Math.floor(free * openFilesShare), shareMin),
    segmentFilesMax,
  );
  const connectionsMax = Math.max(free - openFilesMax, shareMin);
  return { limit, openFilesMax, connectionsMax };
}

/** Returns the shares for this process's limit. */
export function descriptorShares(): DescriptorShares {
  return shareDescriptors(openFilesLimit() ?? limitAssumed);
}
