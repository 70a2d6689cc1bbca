import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { installDirectory, run } from "@sordini/toolkit/install";
import { installPythonPackage } from "@sordini/toolkit/installers";
import { adaptersDirectory } from "../clients/adapters-directory.ts";
import type { KafkaModule, StartedContainer } from "./kafka-module.ts";
import { nodeModules } from "./node.ts";

const directory = join(adaptersDirectory, "testcontainers");

/** The version of Testcontainers for Java. It must match `adapters/testcontainers/pom.xml`. */
const javaVersion = "2.0.5";
const pythonVersion = "4.15.0";

/** The ways in which Testcontainers' Kafka modules start an image, by name. */
export const kafkaModules: Readonly<Record<string, KafkaModule>> = {
  ...nodeModules,
  "java-apache": async (image) => startProgram([...(await java()), "apache/kafka", image]),
  "java-confluent": async (image) =>
    startProgram([...(await java()), "confluentinc/cp-kafka", image]),
  python: async (image) => startProgram([...(await python()), image]),
};

async function java(): Promise<string[]> {
  const libraries = installDirectory(`testcontainers-java-${javaVersion}`);
  await run("java", ["-version"]);
  if (!existsSync(join(libraries, `testcontainers-kafka-${javaVersion}.jar`))) {
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    await run("mvn", ["-q", "-B", "-f", join(directory, "pom.xml"), ...goal]);
  }
  const options = ["-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error"];
  return ["java", ...options, "-cp", join(libraries, "*"), join(directory, "StartContainer.java")];
}

async function python(): Promise<string[]> {
  const interpreter = await installPythonPackage({
    name: "testcontainers-python",
    version: pythonVersion,
    // The Kafka module imports `packaging`, but does not depend on it.
    requirements: [`testcontainers==${pythonVersion}`, "packaging"],
  });
  return [interpreter, join(directory, "start_container.py")];
}

/** Runs a program that prints `ID BOOTSTRAP`, and that removes its container when stdin closes. */
async function startProgram([program = "", ...args]: string[]): Promise<StartedContainer> {
  const child = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
  const closed = once(child, "close");
  for await (const line of createInterface({ input: child.stdout })) {
    const [id = "", bootstrap = ""] = line.split(" ");
    const stop = async (): Promise<void> => {
      child.stdin.end();
      child.stdout.resume();
      await closed;
    };
    return { id, client: { brokers: [bootstrap] }, [Symbol.asyncDispose]: stop };
  }
  await closed;
  throw new Error(`${program} exited with code ${child.exitCode} before the container had started`);
}
