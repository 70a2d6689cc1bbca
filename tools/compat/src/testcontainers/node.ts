import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installNpmPackage } from "../schemas/clients/npm.ts";
import { createStores } from "../security/stores.ts";
import type { KafkaModule, StartedContainer } from "./kafka-module.ts";

/** The part of @testcontainers/kafka that is used here. The package is not in the lockfile. */
interface KafkaContainer {
  withSaslSslListener(options: object): KafkaContainer;
  start(): Promise<Container>;
}

interface Container extends AsyncDisposable {
  exec(command: string[]): Promise<{ readonly exitCode: number; readonly output: string }>;
  getId(): string;
  getHost(): string;
  getMappedPort(port: number): number;
}

const plaintextPort = 9093;
const securePort = 9096;

export const nodeModules: Readonly<Record<string, KafkaModule>> = {
  node: async (image) => started(await (await containerOf(image)).start(), plaintextPort),
  "node-scram": startWithScram,
};

/** The module creates the user by appending `kafka-storage format --add-scram` to a script. */
async function startWithScram(image: string): Promise<StartedContainer> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-testcontainers-"));
  const { caFile, node } = await createStores(directory.path, "localhost");
  const [username, password] = ["app", "app-secret"];
  const container = (await containerOf(image)).withSaslSslListener({
    port: securePort,
    sasl: { mechanism: "SCRAM-SHA-512", user: { name: username, password } },
    keystore: { content: readFileSync(node.file), passphrase: node.password },
  });
  const running = await started(await container.start(), securePort);
  // The engine's address is known only after the start, so the certificate names localhost.
  const ssl = { ca: readFileSync(caFile, "utf8"), servername: "localhost" };
  const sasl = { mechanism: "scram-sha-512", username, password } as const;
  return { ...running, client: { ...running.client, ssl, sasl } };
}

async function containerOf(image: string): Promise<KafkaContainer> {
  const name = "@testcontainers/kafka";
  const load = await installNpmPackage(name, "12.2.0");
  const module = load(name) as { KafkaContainer: new (image: string) => KafkaContainer };
  return new module.KafkaContainer(image);
}

/** In version 12.2.0, `start()` waits only for the module's own script, whatever the image. */
async function started(container: Container, port: number): Promise<StartedContainer> {
  const waited = await container.exec(["cub", "kafka-ready", "-b", "localhost:9092", "1", "300"]);
  if (waited.exitCode !== 0) {
    await container[Symbol.asyncDispose]();
    throw new Error(`The broker did not start: ${waited.output}`);
  }
  return {
    id: container.getId(),
    client: { brokers: [`${container.getHost()}:${container.getMappedPort(port)}`] },
    [Symbol.asyncDispose]: () => container[Symbol.asyncDispose](),
  };
}
