import { existsSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { installDirectory, run } from "./install.ts";

/** The Kafka version. It must match `pom.xml`. */
export const kafkaVersion = "4.4.0";

/**
 * The version for the tests that need the file connectors or MirrorMaker. Maven did not have these
 * for `kafkaVersion` when it was last raised, and they do not run on another version's libraries.
 */
export const connectorsVersion = "4.3.1";

const options = ["-Xmx512m", "-XX:TieredStopAtLevel=1"];

/** Returns the `java` command for Kafka's classes, with JIT settings for short-lived programs. */
export async function javaCommand({
  logLevel = "off",
  version = kafkaVersion,
} = {}): Promise<readonly string[]> {
  const logging = `-Dorg.slf4j.simpleLogger.defaultLogLevel=${logLevel}`;
  return ["java", ...options, logging, "-cp", await kafkaClassPath(version)];
}

/**
 * Returns the class path of Kafka's broker, clients, tools, Streams and Connect, and downloads them
 * on first use. Throws MissingRuntimeError if Java or Maven is not installed.
 */
export async function kafkaClassPath(version = kafkaVersion): Promise<string> {
  const libraries = installDirectory(`kafka-${version}`);
  await run("java", ["-version"]);
  if (!existsSync(join(libraries, `connect-runtime-${version}.jar`))) {
    const pom = join(import.meta.dirname, "pom.xml");
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    // Kafka 3 brings a second SLF4J binding, which could replace the one that writes the logs.
    goal.push("-DexcludeArtifactIds=slf4j-reload4j");
    const profile = version === connectorsVersion ? ["-Pconnectors"] : [];
    await run("mvn", ["-q", "-B", "-f", pom, `-Dkafka.version=${version}`, ...profile, ...goal]);
  }
  return join(libraries, "*");
}

/**
 * Compiles a source file against Kafka's classes, for a program that starts many times. Returns the
 * `java` command, to which the caller adds the name of the class.
 */
export async function compileJava(source: string): Promise<readonly string[]> {
  const libraries = await kafkaClassPath();
  const classes = installDirectory(basename(source, ".java"));
  await run("javac", ["-proc:none", "-cp", libraries, "-d", classes, source]);
  // Java uses the last class path on its command line.
  return [...(await javaCommand()), "-cp", `${libraries}${delimiter}${classes}`];
}
