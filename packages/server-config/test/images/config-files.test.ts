import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { supports } from "@sordini/platform";
import { expect, onTestFinished, test } from "vitest";
import { imageConfigFile } from "../../src/images/config-files.ts";
import { containerFiles } from "../../src/read.ts";
import { loadInImage, valuesOn } from "./support.ts";

const withAcls = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const standalone = `
  process.roles=broker,controller
  node.id=2
  controller.quorum.bootstrap.servers=localhost:9093`;
const bitnamiFile = "/bitnami/kafka/config/server.properties";

test.each([
  "/etc/kafka/docker/server.properties",
  "/etc/kafka/kafka.properties",
  "/etc/kafka/server.properties",
  "/opt/kafka/config/kraft/server.properties",
  "/opt/kafka/config/server.properties",
  bitnamiFile,
])("the settings in %s apply", (path) => {
  expect(loadInImage({}, { [path]: withAcls }).config.acls).toBeDefined();
});

test.each([imageConfigFile, bitnamiFile])("%s conflicts with a different file", (path) => {
  const other = "/opt/kafka/config/server.properties";
  const mounted = { [path]: "ssl.client.auth=required", [other]: "ssl.client.auth=none" };
  expect(() => loadInImage({}, mounted)).toThrow(`${path} and ${other} have different settings`);
});

test("a mounted file also applies if the start command names a copy of the default file", () => {
  const copy = "/opt/kafka/config/server.properties";
  expect(loadInImage({}, { [imageConfigFile]: withAcls }, copy).config.acls).toBeDefined();
});

test.each([imageConfigFile, bitnamiFile])(
  "a start script that edits and names a copy of the default file does not hide %s",
  (path) => {
    const copy = "/opt/kafka/config/server.properties";
    const mounted = { [path]: withAcls, [copy]: standalone };
    expect(() => loadInImage({}, mounted, copy)).toThrow(`${path} and ${copy} have different`);
  },
);

test("a start command may choose one of the files in a mounted Kafka config directory", () => {
  const named = "/opt/kafka/config/kraft/server.properties";
  const mounted = { [named]: standalone, "/opt/kafka/config/server.properties": withAcls };
  expect(loadInImage({}, mounted, named).config.nodeId).toBe(2);
});

test("a start script may generate its own file from a mounted template", () => {
  const mounted = { [imageConfigFile]: "node.id=$ID", "/tmp/generated": standalone };
  expect(loadInImage({}, mounted, "/tmp/generated").config.nodeId).toBe(2);
});

test("another spelling of the image's path does not hide a mounted file", () => {
  const named = posix.relative(".", imageConfigFile);
  const mounted = { [imageConfigFile]: standalone, [bitnamiFile]: withAcls };
  expect(() => loadInImage({}, mounted, named)).toThrow("have different settings");
});

test("one file may be mounted in several places", () => {
  const mounted = { [bitnamiFile]: withAcls, "/etc/kafka/kafka.properties": withAcls };
  expect(loadInImage({}, mounted).config.acls).toBeDefined();
});

test("a byte order mark does not hide the first setting", () => {
  expect(loadInImage({}, { [bitnamiFile]: `\uFEFF${withAcls}` }).config.acls).toBeDefined();
});

test("a file in UTF-16 stops the start", () => {
  const mounted = { [bitnamiFile]: Buffer.from(withAcls, "utf16le").toString("utf8") };
  expect(() => loadInImage({}, mounted)).toThrow(`${bitnamiFile} is not a UTF-8 text file`);
});

test.runIf(supports.symbolicLinks)(
  "a file in a directory that cannot be entered does not count as missing",
  () => {
    const directory = temporaryDirectory();
    // Unlike a missing permission, a link to itself also stops root.
    symlinkSync("config", join(directory, "config"));
    expect(containerFiles.exists(join(directory, "config/server.properties"))).toBe(true);
    expect(containerFiles.exists(join(directory, "server.properties"))).toBe(false);
  },
);

test.runIf(supports.symbolicLinks)(
  "a link whose target is not mounted does not count as missing",
  () => {
    const link = join(temporaryDirectory(), "server.properties");
    symlinkSync("only-on-the-host.properties", link);
    expect(containerFiles.exists(link)).toBe(true);
  },
);

test("a mounted file in ISO 8859-1 is read as Kafka reads it", () => {
  const file = join(temporaryDirectory(), "server.properties");
  writeFileSync(file, "log.dirs=/données", "latin1");
  expect(containerFiles.read(file, "properties")).toBe("log.dirs=/données");
});

test.each(["/docker-entrypoint-initdb.d", "/etc/confluent/docker/kafka.properties.template"])(
  "%s stops the start, because it would have no effect",
  (path) => expect(() => loadInImage({}, { [path]: "" })).toThrow(`does not use ${path}`),
);

test.each(["JAVA_TOOL_OPTIONS", "KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS", "EXTRA_ARGS"])(
  "%s can name the JAAS file",
  (name) => {
    const loaded = loadInImage({ [name]: "-Xmx1g -Djava.security.auth.login.config=/jaas.conf" });
    expect(valuesOn(loaded, "PLAINTEXT", ["sordini.sasl.jaas.file"])).toEqual(["/jaas.conf"]);
  },
);

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "sordini-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}
