import { openFilesLimit } from "@sordini/platform";

// This module divides the process's file descriptors between segment files and connections, so that
// a flood of connections cannot take the descriptors that the logs need.

/** How the descriptors of this process are divided. */
export interface DescriptorPortions {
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
const portionMin = 16;
const segmentFilesMax = 32_768;
/**
 * Slightly more than half, so that 20,000 descriptors keep the active segments of 10,000 partitions
 * open. Reopening a file takes longer than writing a small batch.
 */
const openFilesFraction = 0.55;
/** The fraction that segment files keep, however many connections are configured. */
const openFilesFractionMin = 0.2;

/**
 * Gives about half of `limit` to segment files and the rest to connections. Open files are only a
 * cache, so they make room for `wantedConnections`: a limit of 20,000 allows about 9,000
 * connections by default, and up to about 16,000 if the operator asks for them.
 */
export function divideDescriptors(limit: number, wantedConnections = 0): DescriptorPortions {
  const free = Math.max(limit - reservedDescriptors, 0);
  const preferred = Math.min(free * openFilesFraction, free - wantedConnections);
  const openFiles = Math.floor(Math.max(preferred, free * openFilesFractionMin, portionMin));
  const openFilesMax = Math.min(openFiles, segmentFilesMax);
  const connectionsMax = Math.max(free - openFilesMax, portionMin);
  return { limit, openFilesMax, connectionsMax };
}

/** Returns the portions for this process's limit. */
export function descriptorPortions(wantedConnections = 0): DescriptorPortions {
  return divideDescriptors(openFilesLimit() ?? limitAssumed, wantedConnections);
}
