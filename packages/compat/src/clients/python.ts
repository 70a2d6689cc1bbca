import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ClientUnderTest, Partitioner } from "../client-port.ts";
import { adaptersFolder, installFolder, run } from "./install.ts";
import { openPiped } from "./piped.ts";

interface PythonClient {
  /** As pip calls it. */
  readonly name: string;
  readonly version: string;
  /** What pip installs beside it: codecs, mostly. */
  readonly extras?: string;
  readonly adapter: string;
  readonly partitioner: Partitioner;
}

export interface PythonClientUnderTest extends ClientUnderTest {
  /** Installs the library; resolves to the interpreter that finds it. */
  python(): Promise<string>;
}

function pythonClient(client: PythonClient): PythonClientUnderTest {
  const { name, version, adapter, partitioner } = client;
  return {
    ...{ name, partitioner, python: () => install(client) },
    async prepare() {
      const command = [await install(client), join(adaptersFolder, adapter)];
      return { version, open: async (bootstrap) => openPiped(command, bootstrap) };
    },
  };
}

/** In an environment of its own, which later runs find again. */
async function install({ name, version, extras = "" }: PythonClient): Promise<string> {
  const folder = installFolder(`${name}-${version}`);
  const python = join(folder, "bin", "python");
  if (!existsSync(join(folder, "installed"))) {
    await run("python3", ["-m", "venv", folder]);
    await run(python, ["-m", "pip", "install", "--quiet", `${name}${extras}==${version}`]);
    await run("touch", [join(folder, "installed")]);
  }
  return python;
}

export const confluentKafka = pythonClient({
  ...{ name: "confluent-kafka", version: "2.16.2", partitioner: "crc32" },
  adapter: "confluent_kafka_adapter.py",
});

export const kafkaPython = pythonClient({
  ...{ name: "kafka-python", version: "3.0.13", partitioner: "murmur2" },
  extras: "[snappy,lz4,zstd]",
  adapter: "kafka_python_adapter.py",
});
