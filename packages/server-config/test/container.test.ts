import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { supports } from "@sordini/platform";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  type Container,
  containerDefaults,
  distinctDirectories,
  noticesOfVolumes,
  parseMounts,
  thisContainer,
} from "../src/container.ts";
import { parseProperties } from "../src/properties.ts";

const anonymousVolume = `/var/lib/docker/volumes/${"a1".repeat(32)}/_data`;

/** Returns a container with named volumes at `paths`, besides the image's anonymous volume. */
function containerWith(...paths: string[]): Container {
  const lines = ["1 0 0:1 / / rw - overlay overlay rw"];
  const mount = (source: string, path: string) => `2 1 8:1 ${source} ${path} rw - ext4 /dev/sda rw`;
  if (!paths.includes("/var/lib/kafka/data")) {
    lines.push(mount(anonymousVolume, "/var/lib/kafka/data"));
  }
  lines.push(...paths.map((path) => mount("/var/lib/docker/volumes/data/_data", path)));
  return { mounts: parseMounts(`${lines.join("\n")}\n`), directoriesWithData: [] };
}

function withTmpfs(container: Container, path: string): Container {
  const tmpfs = parseMounts(`3 1 0:2 / ${path} rw shared:1 - tmpfs tmpfs rw`);
  return { ...container, mounts: [...container.mounts, ...tmpfs] };
}

function nodeWith(logDirectory: string, metadataDirectory: string | null = null) {
  return { isBroker: true, isController: true, logDirectory, metadataDirectory };
}

function defaultsOf(container: Container, settings = ""): Record<string, string> {
  const defaults = containerDefaults(container, parseProperties(settings, "server.properties"));
  return Object.fromEntries(defaults.map(({ key, value }) => [key, value]));
}

describe("the defaults of the image", () => {
  test("do not apply outside of it", () => {
    expect(thisContainer({})).toBeNull();
  });

  test("advertise localhost and use the image's volume", () => {
    expect(defaultsOf(containerWith())).toEqual({
      "advertised.listeners": "PLAINTEXT://localhost:9092",
      "log.dirs": "/var/lib/kafka/data",
    });
  });

  test.each(["listeners=A://:1\nlog.dir=/a", "advertised.listeners=A://a:1\nlog.dirs=/a"])(
    "leave %j alone",
    (settings) => expect(defaultsOf(containerWith("/tmp/kafka-logs"), settings)).toEqual({}),
  );

  test.each([
    "/var/lib/kafka/data",
    "/var/lib/kafka",
    "/tmp/kraft-combined-logs",
    "/tmp/kafka-logs",
    "/bitnami/kafka",
    "/bitnami",
    "/tmp",
  ])("put the data into a volume at %s", (path) => {
    const container = containerWith(path);
    const directory = defaultsOf(container)["log.dirs"]!;
    expect(directory.startsWith(path)).toBe(true);
    expect(noticesOfVolumes(container, nodeWith(directory))).toEqual([]);
  });

  test("recognize an anonymous volume if the volumes have a disk of their own", () => {
    const mounts = parseMounts(
      `2 1 8:16 /${"a1".repeat(32)}/_data /var/lib/kafka/data rw - ext4 /dev/sdb rw\n` +
        "3 1 8:16 /kafka/_data /bitnami/kafka rw - ext4 /dev/sdb rw\n",
    );
    const container = { mounts, directoriesWithData: [] };
    expect(defaultsOf(container)["log.dirs"]).toBe("/bitnami/kafka/data");
  });

  test.each([
    ["is named by a hash", `2 1 8:1 /srv/${"a1".repeat(32)} /bitnami rw - ext4 /dev/sda rw`],
    ["is in its /tmp", "2 1 0:2 /kafka /bitnami rw - tmpfs tmpfs rw"],
  ])("use a directory of the host that %s", (_, mountInfo) => {
    const mounts = parseMounts(mountInfo);
    const container = { mounts, directoriesWithData: [] };
    expect(defaultsOf(container)["log.dirs"]).toBe("/bitnami/kafka/data");
  });

  test("prefer a volume to a file system in memory", () => {
    const container = withTmpfs(containerWith("/bitnami/kafka"), "/tmp/kafka-logs");
    expect(defaultsOf(container)["log.dirs"]).toBe("/bitnami/kafka/data");
  });

  test.each([
    ["/var/lib/kafka/data", ["/bitnami/kafka"]],
    ["/bitnami/kafka/data", ["/bitnami/kafka", "/var/lib/kafka/data"]],
    ["/var/lib/kafka/sordini", ["/var/lib/kafka", "/var/lib/kafka/data"]],
  ])("keep using the data in %s when a volume is added", (directory, paths) => {
    const container = { ...containerWith(...paths), directoriesWithData: [directory] };
    expect(defaultsOf(container)["log.dirs"]).toBe(directory);
  });

  test("do not choose between two directories with data", () => {
    const directoriesWithData = ["/var/lib/kafka/data", "/bitnami/kafka/data"];
    const container = { ...containerWith("/bitnami/kafka"), directoriesWithData };
    expect(() => defaultsOf(container)).toThrow("Set KAFKA_LOG_DIRS");
    expect(defaultsOf(container, "log.dirs=/bitnami/kafka/data")["log.dirs"]).toBeUndefined();
  });
});

test.runIf(supports.symbolicLinks)(
  "one volume that is visible at two paths counts as one directory",
  () => {
    const root = mkdtempSync(join(tmpdir(), "sordini-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const [volume, alias, other] = [join(root, "volume"), join(root, "alias"), join(root, "other")];
    mkdirSync(volume);
    mkdirSync(other);
    // Like a second mount, a link leads to the same device and inode, but it needs no privileges.
    symlinkSync(volume, alias);
    expect(distinctDirectories([volume, other, alias])).toEqual([volume, other]);
  },
);

describe("a log directory that a new container would not have", () => {
  test.each([
    ["/var/lib/kafka/data", "/tmp/kraft-combined-logs", "/var/lib/kafka/data"],
    ["/var/lib/kafka/data", "/var/lib/kafka/data2", "/var/lib/kafka/data"],
    ["/var/lib/kafka", "/var/lib/kafka/data", "/var/lib/kafka/sordini"],
  ])("gets a warning with a volume at %s and log.dirs=%s", (path, directory, advised) => {
    expect(noticesOfVolumes(containerWith(path), nodeWith(directory))).toEqual([
      { level: "warn", message: expect.stringContaining(`KAFKA_LOG_DIRS=${advised}`) },
    ]);
  });

  test("gets a warning if it is in memory", () => {
    const container = withTmpfs(containerWith("/var/lib/kafka/data"), "/tmp");
    expect(noticesOfVolumes(container, nodeWith("/tmp/logs"))).toMatchObject([{ level: "warn" }]);
  });

  test("gets a warning if it is the metadata directory of a controller", () => {
    const container = containerWith("/data");
    const node = nodeWith("/data", "/tmp/metadata");
    const advice = "KAFKA_METADATA_LOG_DIR=/data/__cluster_metadata-0";
    expect(noticesOfVolumes(container, node)).toEqual([
      { level: "warn", message: expect.stringContaining(advice) },
    ]);
    expect(noticesOfVolumes(container, { ...node, isController: false })).toEqual([]);
  });

  test("does not matter on a controller that has only a metadata directory", () => {
    const node = { ...nodeWith("/var/lib/kafka/data", "/data"), isBroker: false };
    expect(noticesOfVolumes(containerWith("/data"), node)).toEqual([]);
  });

  test("is mentioned if no volume is mounted", () => {
    expect(noticesOfVolumes(containerWith(), nodeWith("/var/lib/kafka/data"))).toMatchObject([
      { level: "info" },
    ]);
  });
});
