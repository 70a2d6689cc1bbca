import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ClientUnderTest } from "../adapter.ts";
import { adaptersDirectory, installDirectory, run } from "./install.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

/** The Kafka version. It must match `adapters/java/pom.xml`. */
export const kafkaVersion = "4.3.1";

const options = ["-Xmx512m", "-XX:TieredStopAtLevel=1"];

/** Returns the `java` command for Kafka's classes, with JIT settings for short-lived programs. */
export async function javaCommand({ logLevel = "off" } = {}): Promise<readonly string[]> {
  const logging = `-Dorg.slf4j.simpleLogger.defaultLogLevel=${logLevel}`;
  return ["java", ...options, logging, "-cp", await kafkaClassPath()];
}

/**
 * Returns the class path of Kafka's broker, clients, tools, Streams and Connect, and downloads them
 * on first use. Throws MissingRuntimeError if Java or Maven is not installed.
 */
export async function kafkaClassPath(): Promise<string> {
  const libraries = installDirectory(`kafka-${kafkaVersion}`);
  await run("java", ["-version"]);
  if (!existsSync(join(libraries, `kafka-streams-${kafkaVersion}.jar`))) {
    const pom = join(adaptersDirectory, "java", "pom.xml");
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    await run("mvn", ["-q", "-B", "-f", pom, ...goal]);
  }
  return join(libraries, "*");
}

/** Apache Kafka's Java client. Java compiles the adapter's source at every start. */
export const kafkaClients: ClientUnderTest = {
  name: "kafka-clients",
  partitioner: "murmur2",
  isIdempotent: true,
  async prepare() {
    const command = [
      ...(await javaCommand()),
      join(adaptersDirectory, "java", "KafkaClients.java"),
    ];
    return {
      version: kafkaVersion,
      open: async (bootstrap) => openStdioAdapter(command, bootstrap),
    };
  },
};
