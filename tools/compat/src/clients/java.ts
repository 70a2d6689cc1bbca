import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ClientUnderTest } from "../adapter.ts";
import { adaptersFolder, installFolder, run } from "./install.ts";
import { openPiped } from "./stdio-adapter.ts";

/** As in `adapters/java/pom.xml`. */
export const kafkaVersion = "4.3.1";

const options = [
  "-Xmx512m",
  "-XX:TieredStopAtLevel=1",
  "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
];

/** The words before a class of Kafka's, for programs that end before compiling would pay. */
export async function javaCommand(): Promise<readonly string[]> {
  return ["java", ...options, "-cp", await kafkaClassPath()];
}

/**
 * Of Kafka's broker, clients and tools, which are fetched once. Throws MissingRuntimeError without
 * Java or Maven.
 */
export async function kafkaClassPath(): Promise<string> {
  const libraries = installFolder(`kafka-${kafkaVersion}`);
  await run("java", ["-version"]);
  if (!existsSync(join(libraries, `kafka-clients-${kafkaVersion}.jar`))) {
    const pom = join(adaptersFolder, "java", "pom.xml");
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    await run("mvn", ["-q", "-B", "-f", pom, ...goal]);
  }
  return join(libraries, "*");
}

/** Kafka's own client. Its adapter is compiled each time that it starts. */
export const kafkaClients: ClientUnderTest = {
  name: "kafka-clients",
  partitioner: "murmur2",
  isIdempotent: true,
  async prepare() {
    const command = [...(await javaCommand()), join(adaptersFolder, "java", "KafkaClients.java")];
    return { version: kafkaVersion, open: async (bootstrap) => openPiped(command, bootstrap) };
  },
};
