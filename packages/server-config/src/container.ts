import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path/posix";
import { readProcessFile } from "@sordini/platform";
import { ConfigError } from "./given-settings.ts";
import type { Notice } from "./notices.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

// This module holds the defaults of the container image that a properties file cannot express,
// because they depend on other settings or on the container's volumes.

/** The Dockerfile sets this variable to `true`. */
export const containerVariable = "SORDINI_CONTAINER";

/** The properties of a container that affect the configuration. */
export interface Container {
  readonly mounts: readonly Mount[];
  /** The default log directories of Kafka's images that already contain a node's files. */
  readonly directoriesWithData: readonly string[];
}

export interface Mount {
  readonly path: string;
  /** False for the root file system, tmpfs and anonymous volumes, which a new container lacks. */
  readonly isPersistent: boolean;
}

type NodeStorage = Pick<
  ServerConfig,
  "isBroker" | "isController" | "logDirectory" | "metadataDirectory"
>;

const imageVolume = "/var/lib/kafka/data";
const metadataLogName = "__cluster_metadata-0";

/** The mount points that users of Kafka's images choose, and the log directory for each. */
const logDirectoriesByMount: ReadonlyMap<string, string> = new Map([
  [imageVolume, imageVolume],
  // The image's anonymous volume hides the subdirectory `data` of this mount.
  ["/var/lib/kafka", "/var/lib/kafka/sordini"],
  ["/tmp/kraft-combined-logs", "/tmp/kraft-combined-logs"],
  ["/tmp/kafka-logs", "/tmp/kafka-logs"],
  ["/bitnami/kafka/data", "/bitnami/kafka/data"],
  ["/bitnami/kafka", "/bitnami/kafka/data"],
  ["/bitnami", "/bitnami/kafka/data"],
  ["/tmp", "/tmp/kraft-combined-logs"],
]);

type Environment = Readonly<Record<string, string | undefined>>;

/** Whether a process with these variables runs in Sordini's image. */
export function isInContainer(environment: Environment): boolean {
  return environment[containerVariable] === "true";
}

/** Describes the container of this process. Returns null outside Sordini's image. */
export function thisContainer(environment: Environment): Container | null {
  if (!isInContainer(environment)) return null;
  const directories = [...logDirectoriesByMount.values()].filter(hasNodeData);
  return {
    mounts: parseMounts(readProcessFile("self", "mountinfo") ?? ""),
    directoriesWithData: distinctDirectories(directories),
  };
}

/** Returns whether a broker or a controller has already used the log directory. */
export function hasNodeData(directory: string): boolean {
  return ["meta.properties", metadataLogName].some((name) => existsSync(`${directory}/${name}`));
}

/** Keeps the first path of each directory, because one volume may be mounted at several paths. */
export function distinctDirectories(paths: readonly string[]): string[] {
  const ids = paths.map((path) => {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  });
  return paths.filter((_, index) => !ids.slice(0, index).some((id) => id === ids[index]));
}

/** Parses /proc/PID/mountinfo. Container engines name an anonymous volume by 64 hex digits. */
export function parseMounts(mountInfo: string): Mount[] {
  return mountInfo
    .trim()
    .split("\n")
    .map((line) => {
      const [, , , source = "", path = ""] = line.split(" ");
      const isAnonymous = /\/(volumes\/[0-9a-f]{64}|[0-9a-f]{64}\/_data)$/.test(source);
      // A directory in a tmpfs of the host outlives the container, unlike the container's own.
      const isInMemory = source === "/" && line.includes(" - tmpfs ");
      return { path, isPersistent: path !== "/" && !isAnonymous && !isInMemory };
    });
}

/**
 * Returns the image's defaults for the log directory and the listeners, where none are given.
 * Throws ConfigError if it would have to choose between two directories with data.
 */
export function containerDefaults(container: Container, given: readonly Property[]): Property[] {
  const isGiven = (...keys: string[]): boolean =>
    given.some(({ key, value }) => keys.includes(key) && value.trim() !== "");
  const defaults = new Map<string, string>();
  if (!isGiven("log.dirs", "log.dir")) defaults.set("log.dirs", defaultLogDirectory(container));
  if (!isGiven("listeners", "advertised.listeners")) {
    defaults.set("advertised.listeners", "PLAINTEXT://localhost:9092");
  }
  const source = "the image's default";
  return [...defaults].map(([key, value]) => ({ key, value, origin: "file", source }));
}

/** Reports each directory of a node whose data a new container would not have. */
export function noticesOfVolumes(container: Container, node: NodeStorage): Notice[] {
  const { isBroker, isController, logDirectory, metadataDirectory } = node;
  const kept = isKept(container, logDirectory) ? logDirectory : mountedLogDirectory(container);
  const notices: Notice[] = [];
  if ((isBroker || metadataDirectory === null) && !isKept(container, logDirectory)) {
    notices.push(noticeOfLoss({ path: logDirectory, remedy: kept && `KAFKA_LOG_DIRS=${kept}` }));
  }
  if (isController && metadataDirectory !== null && !isKept(container, metadataDirectory)) {
    const remedy = kept && `KAFKA_METADATA_LOG_DIR=${resolve(kept, metadataLogName)}`;
    notices.push(noticeOfLoss({ path: metadataDirectory, remedy }));
  }
  return notices;
}

function isKept({ mounts }: Container, directory: string): boolean {
  const [mount] = mounts
    .filter(({ path }) => `${resolve(directory)}/`.startsWith(`${path}/`))
    .toSorted((a, b) => b.path.length - a.path.length);
  return mount?.isPersistent === true;
}

/** `remedy` is the variable that would use a mounted volume, or undefined if there is none. */
function noticeOfLoss({ path, remedy }: { path: string; remedy: string | undefined }): Notice {
  const directory = resolve(path);
  if (remedy === undefined) {
    const message = `Mount a volume at ${directory} to keep the data when the container is removed`;
    return { level: "info", message };
  }
  const advice = `to use the mounted volume, move the data and set ${remedy}`;
  const message = `The data in ${directory} will be lost when this container is removed; ${advice}`;
  return { level: "warn", message };
}

/** A node that already has data keeps using it, even if another volume is mounted later. */
function defaultLogDirectory(container: Container): string {
  const [withData, another] = container.directoriesWithData;
  if (another !== undefined) {
    throw new ConfigError(
      `Both ${withData} and ${another} contain data. Set KAFKA_LOG_DIRS to the one to use.`,
    );
  }
  return withData ?? mountedLogDirectory(container) ?? imageVolume;
}

function mountedLogDirectory({ mounts }: Container): string | undefined {
  for (const [mountPoint, directory] of logDirectoriesByMount) {
    if (mounts.some(({ path, isPersistent }) => isPersistent && path === mountPoint)) {
      return directory;
    }
  }
  return undefined;
}
