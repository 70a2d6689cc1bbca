import { type Failure, failure, isFailure, type LogSink } from "@sordini/base";
import { ThreadedInspector } from "@sordini/compression";
import {
  findKafkaLogs,
  type LogConfig,
  type LogDirectory,
  openLogDirectory,
  readMetaProperties,
  kafkaLogsMessage,
} from "@sordini/storage";
import { NodeFiles } from "./files-node.ts";
import { systemCrc32c } from "./ports/crc.ts";
import { descriptorShares } from "./ports/descriptors.ts";
import { systemRng } from "./ports/random.ts";
import { systemClock, systemTimers } from "./ports/time.ts";

/** Nothing is appended offline, so none of it is ever asked for. */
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
 * The logs of a node that does not run, for tools: opened as its next start would do it, recovery
 * included, and locked meanwhile. Nothing is made in a folder that is no node's.
 */
export async function openLogsOffline(
  directory: string,
  log: LogSink,
): Promise<LogDirectory | Failure> {
  const files = new NodeFiles();
  const kafkas = await findKafkaLogs(files, directory);
  if (kafkas !== null) return failure("KAFKA_STORAGE_ERROR", kafkaLogsMessage(directory, kafkas));
  const meta = await readMetaProperties(files, directory);
  if (meta === null) {
    const message = `${directory} is no log directory: name one that log.dirs names`;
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
    limits: { openFilesMax: descriptorShares().openFilesMax },
  });
}
