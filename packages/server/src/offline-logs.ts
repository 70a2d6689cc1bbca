import { type Failure, failure, isFailure, type LogSink } from "@sordini/base";
import { ThreadedInspector } from "@sordini/compression";
import { systemCrc32c } from "@sordini/compression/crc";
import { descriptorPortions } from "@sordini/node-ports/descriptors";
import { NodeFiles } from "@sordini/node-ports/files";
import { systemRng } from "@sordini/node-ports/random";
import {
  findKafkaLogs,
  type LogConfig,
  type LogDirectory,
  openLogDirectory,
  readMetaProperties,
  kafkaLogsMessage,
} from "@sordini/storage";
import { systemClock, systemTimers } from "@sordini/platform/system";

/** These values are never used because offline tools do not append. */
const config: LogConfig = {
  segmentBytesMax: 1 << 30,
  segmentAgeMsMax: Number.MAX_SAFE_INTEGER,
  indexIntervalBytes: 4096,
  durability: "fsync",
  retentionMs: -1,
  retentionBytes: -1,
  compaction: null,
};

/**
 * Locks and opens the logs of a stopped node for offline tools, running the same recovery as a
 * start. Returns a failure, and creates nothing, if `directory` is not a log directory. Pass
 * `isLocked` if the caller holds the directory's lock and will release it. `directoryCount` is the
 * number of directories that are open at once, and share the file descriptors.
 */
export async function openLogsOffline(
  directory: string,
  log: LogSink,
  { isLocked = false, directoryCount = 1 } = {},
): Promise<LogDirectory | Failure> {
  const files = new NodeFiles();
  const kafkaLogs = await findKafkaLogs(files, directory);
  if (kafkaLogs !== null)
    return failure("KAFKA_STORAGE_ERROR", kafkaLogsMessage(directory, kafkaLogs));
  const meta = await readMetaProperties(files, directory);
  if (meta === null) {
    const message = `${directory} is not a log directory. Use a path from log.dirs.`;
    return failure("KAFKA_STORAGE_ERROR", message);
  }
  if (isFailure(meta)) return meta;
  return openLogDirectory({
    ports: {
      files,
      clock: systemClock,
      timers: systemTimers,
      crc32c: systemCrc32c,
      log,
      inspector: new ThreadedInspector(),
    },
    rng: systemRng(),
    directory,
    clusterId: meta.clusterId,
    nodeId: meta.nodeId,
    events: { onProgress: () => undefined, onOffline: () => undefined },
    config,
    keepsShutdownState: true,
    ...(isLocked ? { lock: { release: async () => undefined } } : {}),
    limits: { openFilesMax: Math.ceil(descriptorPortions().openFilesMax / directoryCount) },
  });
}
