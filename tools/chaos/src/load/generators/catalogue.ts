import { join } from "node:path";
import { javaSecurityOf, librdkafkaSecurityOf } from "../../cluster/credentials.ts";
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
  "confluent-kafka": (options) => {
    const properties = JSON.stringify(librdkafkaSecurityOf(options.credentials));
    return openPiped([python, "-u", programOf("confluent-kafka.py"), properties], options);
  },
  "kafka-clients": (options) => {
    const java = ["java", "-cp", join(libraries, "*")];
    const properties = JSON.stringify(javaSecurityOf(options.credentials));
    return openPiped([...java, programOf("KafkaClients.java"), properties], options);
  },
} satisfies Record<string, OpenGenerator>;

export type GeneratorName = keyof typeof generators;

export const generatorNames = Object.keys(generators) as readonly GeneratorName[];
