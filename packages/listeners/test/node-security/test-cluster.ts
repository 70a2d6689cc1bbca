import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Endpoint } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import {
  type CertificateAndKey,
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import type { Cluster } from "@sordini/testing";
import { expect, vi } from "vitest";

// These helpers change the settings of a cluster from `createCluster`, whose listener for clients
// is named PLAINTEXT whatever its protocol is.

export type Settings = Readonly<Record<string, string>>;
type Role = "broker" | "controller";

export const ca = await createCa();

export function nodeCertificate(nodeId: number, roles?: Role[]): Promise<CertificateAndKey> {
  return issueNodeCertificate(ca, { nodeId, roles, hosts: ["127.0.0.1"] });
}

export function clientCertificate(name: string): Promise<CertificateAndKey> {
  return issueClientCertificate(ca, { name });
}

export function protocols(client: string, controller = client): Settings {
  return { "listener.security.protocol.map": `PLAINTEXT:${client},CONTROLLER:${controller}` };
}

/** Writes a node's key store and trust store, and returns the settings that name them. */
export function storesIn(directory: string, { key, cert }: CertificateAndKey): Settings {
  const [keyStore, trustStore] = [join(directory, "node.pem"), join(directory, "ca.pem")];
  writeFileSync(keyStore, key + cert);
  writeFileSync(trustStore, ca.cert);
  return { "ssl.keystore.location": keyStore, "ssl.truststore.location": trustStore };
}

export function directoryOf(cluster: Cluster, nodeId: number): string {
  return join(cluster.directory, `node-${nodeId}`);
}

export function configFileOf(cluster: Cluster, nodeId: number): string {
  return join(directoryOf(cluster, nodeId), "server.properties");
}

/** Replaces settings from the node's next start on. An empty value removes a setting. */
export function configure(cluster: Cluster, nodeId: number, ...settings: Settings[]): void {
  const file = configFileOf(cluster, nodeId);
  const changes = new Map<string, string>(settings.flatMap(Object.entries));
  const lines = readFileSync(file, "utf8").split("\n");
  const kept = lines.filter((line) => !changes.has(line.slice(0, line.indexOf("="))));
  const added = formatProperties(Object.fromEntries(changes));
  writeFileSync(file, [...kept, added].join("\n"));
}

/** Returns a value from the node's configuration file. */
export function settingOf(cluster: Cluster, nodeId: number, key: string): string {
  const file = configFileOf(cluster, nodeId);
  const properties = parseProperties(readFileSync(file, "utf8"), file);
  return properties.find((property) => property.key === key)?.value ?? "";
}

export function logOf(cluster: Cluster, nodeId: number): string {
  return readFileSync(cluster.node(nodeId).logFile, "utf8");
}

/** Returns the address of a listener, from the node's log. */
export async function endpointOf(
  cluster: Cluster,
  nodeId: number,
  name: string,
): Promise<Endpoint> {
  const pattern = new RegExp(`"listener":"${name}","host":"127.0.0.1","port":(\\d+)`);
  await vi.waitFor(() => expect(logOf(cluster, nodeId)).toMatch(pattern), 10_000);
  return { host: "127.0.0.1", port: Number(pattern.exec(logOf(cluster, nodeId))?.[1]) };
}

/** Commits a transaction that needs every broker, and reads it back. */
export async function expectTransaction(client: ClientApi, brokers: number): Promise<void> {
  const name = `topic-${crypto.randomUUID()}`;
  const config = { "min.insync.replicas": String(brokers) };
  await client
    .admin()
    .createTopics([{ name, partitions: brokers, replicationFactor: brokers, config }]);
  const partitions = Array.from({ length: brokers }, (_, partition) => partition);
  await using producer = client.producer({ transactionalId: name });
  const transaction = await producer.transaction();
  for (const partition of partitions) await transaction.send(name, { partition, value: "a" });
  await transaction.commit();
  await using consumer = client.consumer({ isolation: "read_committed", from: "earliest" });
  const seen = new Set<number>();
  for await (const { partition } of consumer.subscribe(name)) {
    if (seen.add(partition).size === brokers) break;
  }
  expect(seen).toEqual(new Set(partitions));
}
