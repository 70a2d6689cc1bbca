import { isFailure, Prng } from "@sordini/base";
import { inspectRecords, noDecompression } from "@sordini/records";
import { NodeFiles, systemCrc32c } from "@sordini/server";
import { type LogConfig, type LogDirectory, openLogDirectory } from "@sordini/storage";

/** Opens a log directory on the real disk, without a broker. */
export async function openDirectory(
  directory: string,
  options: { durability: LogConfig["durability"]; onProgress: () => void },
): Promise<LogDirectory> {
  const opened = await openLogDirectory({
    ports: {
      files: new NodeFiles(),
      clock: { monotonicMs: () => performance.now(), wallMs: () => Date.now() },
      timers: {
        soon: (callback) => void setImmediate(callback),
        after: (delayMs, callback) => {
          const timer = setTimeout(callback, delayMs);
          return { cancel: () => clearTimeout(timer) };
        },
      },
      crc32c: systemCrc32c,
      log: console,
      inspector: { inspect: (batch, query) => inspectRecords(batch, query, noDecompression) },
    },
    rng: new Prng(Date.now()),
    directory,
    clusterId: "bench",
    nodeId: 1,
    events: {
      onProgress: options.onProgress,
      onOffline: (reason) => {
        throw new Error(reason);
      },
    },
    config: configWith(options.durability),
  });
  if (isFailure(opened)) throw new Error(opened.message);
  return opened;
}

/** Returns the broker's default log config, but with unlimited retention. */
export function configWith(durability: LogConfig["durability"]): LogConfig {
  return {
    segmentBytesMax: 1 << 30,
    segmentAgeMsMax: 604_800_000,
    indexIntervalBytes: 4096,
    durability,
    retentionMs: -1,
    retentionBytes: -1,
    compaction: null,
  };
}
