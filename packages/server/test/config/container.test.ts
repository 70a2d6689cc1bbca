import { describe, expect, test } from "vitest";
import {
  type Container,
  containerDefaults,
  noticesOfVolumes,
  parseMounts,
  thisContainer,
} from "../../src/config/container.ts";
import { parseProperties } from "../../src/config/properties.ts";

const anonymousVolume = `/var/lib/docker/volumes/${"a1".repeat(32)}/_data`;

/** Returns a container with named volumes at `paths`, besides the image's anonymous volume. */
function containerWith(...paths: string[]): Container {
  const lines = ["1 0 0:1 / / rw - overlay overlay rw"];
  const mount = (source: string, path: string) => `2 1 8:1 ${source} ${path} rw - ext4 /dev/sda rw`;
  if (!paths.includes("/var/lib/kafka/data")) {
    lines.push(mount(anonymousVolume, "/var/lib/kafka/data"));
  }
  lines.push(...paths.map((path) => mount("/var/lib/docker/volumes/data/_data", path)));
  return { mounts: parseMounts(`${lines.join("\n")}\n`), hasDataInImageVolume: false };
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
  ])("put the data into a volume at %s", (path) => {
    const container = containerWith(path);
    const directory = defaultsOf(container)["log.dirs"]!;
    expect(directory.startsWith(path)).toBe(true);
    expect(noticesOfVolumes(container, directory)).toEqual([]);
  });

  test("recognize an anonymous volume if the volumes have a disk of their own", () => {
    const mounts = parseMounts(
      `2 1 8:16 /${"a1".repeat(32)}/_data /var/lib/kafka/data rw - ext4 /dev/sdb rw\n` +
        "3 1 8:16 /kafka/_data /bitnami/kafka rw - ext4 /dev/sdb rw\n",
    );
    const container = { mounts, hasDataInImageVolume: false };
    expect(defaultsOf(container)["log.dirs"]).toBe("/bitnami/kafka/data");
  });

  test("keep using existing data when a volume is added", () => {
    const container = { ...containerWith("/bitnami/kafka"), hasDataInImageVolume: true };
    expect(defaultsOf(container)["log.dirs"]).toBe("/var/lib/kafka/data");
  });
});

describe("a log directory that a new container would not have", () => {
  test.each([
    ["/var/lib/kafka/data", "/tmp/kraft-combined-logs", "/var/lib/kafka/data"],
    ["/var/lib/kafka/data", "/var/lib/kafka/data2", "/var/lib/kafka/data"],
    ["/var/lib/kafka", "/var/lib/kafka/data", "/var/lib/kafka/sordini"],
  ])("gets a warning with a volume at %s and log.dirs=%s", (path, directory, advised) => {
    expect(noticesOfVolumes(containerWith(path), directory)).toEqual([
      { level: "warn", message: expect.stringContaining(`KAFKA_LOG_DIRS=${advised}`) },
    ]);
  });

  test("is mentioned if no volume is mounted", () => {
    expect(noticesOfVolumes(containerWith(), "/var/lib/kafka/data")).toMatchObject([
      { level: "info" },
    ]);
  });
});
