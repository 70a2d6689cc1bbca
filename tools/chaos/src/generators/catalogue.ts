import { join } from "node:path";
import type { OpenGenerator } from "./generator.ts";
import { openKafkaJs } from "./kafkajs.ts";
import { openPiped } from "./piped.ts";
import { openSordini } from "./sordini.ts";

const { PYTHON: python = "python3", KAFKA_LIBS: libraries = "" } = process.env;
const programOf = (file: string): string => join(import.meta.dirname, file);

/**
 * The client libraries that `--client` can select. Each runs with its default settings. `$PYTHON`
 * must be able to import confluent-kafka, and `$KAFKA_LIBS` is the directory with Kafka's jars.
 */
export const generators = {
  sordini: openSordini,
  kafkajs: openKafkaJs,
  "confluent-kafka": (options) =>
    openPiped([python, "-u", programOf("confluent-kafka.py")], options),
  "kafka-clients": (options) =>
    openPiped(["java", "-cp", join(libraries, "*"), programOf("KafkaClients.java")], options),
} satisfies Record<string, OpenGenerator>;

export type GeneratorName = keyof typeof generators;

export const generatorNames = Object.keys(generators) as readonly GeneratorName[];
