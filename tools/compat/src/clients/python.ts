import { join } from "node:path";
import { installPythonPackage, type PythonPackage } from "@sordini/toolkit/installers";
import type { ClientUnderTest, Partitioner, Security } from "../adapter.ts";
import { adaptersDirectory } from "./adapters-directory.ts";
import { librdkafkaSettings } from "./librdkafka.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

interface PythonClient extends PythonPackage {
  readonly adapter: string;
  readonly partitioner: Partitioner;
  readonly isIdempotent: boolean;
  readonly canReauthenticate: boolean;
  /** Converts the security options for the adapter. By default, it receives them unchanged. */
  readonly settingsOf?: (security: Security) => object;
}

export interface PythonClientUnderTest extends ClientUnderTest {
  readonly version: string;
  /** Installs the library and returns the Python interpreter of its virtual environment. */
  python(): Promise<string>;
}

function pythonClient(client: PythonClient): PythonClientUnderTest {
  const { name, version, adapter, partitioner, isIdempotent, canReauthenticate } = client;
  const { settingsOf = (security) => security } = client;
  return {
    name,
    version,
    partitioner,
    isIdempotent,
    python: () => installPythonPackage(client),
    async prepare() {
      const command = [await installPythonPackage(client), join(adaptersDirectory, adapter)];
      return {
        version,
        canReauthenticate,
        open: async (bootstrap, security) =>
          openStdioAdapter(command, bootstrap, security && settingsOf(security)),
      };
    },
  };
}

export const confluentKafka = pythonClient({
  name: "confluent-kafka",
  version: "2.16.2",
  requirements: ["confluent-kafka==2.16.2"],
  adapter: "confluent_kafka_adapter.py",
  partitioner: "crc32",
  isIdempotent: true,
  canReauthenticate: true,
  settingsOf: librdkafkaSettings,
});

export const kafkaPython = pythonClient({
  name: "kafka-python",
  version: "3.0.13",
  requirements: ["kafka-python[snappy,lz4,zstd]==3.0.13"],
  adapter: "kafka_python_adapter.py",
  partitioner: "murmur2",
  isIdempotent: true,
  canReauthenticate: true,
});

/** This old release is still common. It cannot be imported in Python 3.12 or later. */
export const legacyKafkaPython = pythonClient({
  name: "kafka-python-legacy",
  version: "2.0.2",
  requirements: ["kafka-python==2.0.2", "python-snappy", "lz4", "zstandard"],
  pythonVersion: "3.11",
  adapter: "kafka_python_adapter.py",
  partitioner: "murmur2",
  isIdempotent: false,
  canReauthenticate: false,
});

export const aiokafka = pythonClient({
  name: "aiokafka",
  version: "0.15.0",
  requirements: ["aiokafka[snappy,lz4,zstd]==0.15.0"],
  adapter: "aiokafka_adapter.py",
  partitioner: "murmur2",
  isIdempotent: true,
  canReauthenticate: false,
});
