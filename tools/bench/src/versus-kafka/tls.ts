import { X509Certificate } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ApacheKafkaOptions } from "@sordini/compat/apache-kafka";
import { subjectOf } from "@sordini/security/tls";
import type { Cluster } from "@sordini/testing";

/**
 * Returns the options that secure Apache Kafka like a Sordini cluster with mutual TLS, and with the
 * same certificates. Clients, replication and the controllers all use TLS, and the client is a
 * super user of the standard authorizer.
 */
export function kafkaSecuredLike(cluster: Cluster): Partial<ApacheKafkaOptions> {
  const { security, nodes, clientOptions } = cluster;
  const nodePrincipals = nodes.map(({ nodeId }) => {
    const certificate = new X509Certificate(readFileSync(security.storesOf(nodeId).keyStoreFile));
    return `User:${subjectOf(certificate)}`;
  });
  return {
    clientTls: clientOptions.tls,
    nodeSettings: (nodeId) => ({
      // The listener for clients and replication keeps its name.
      "listener.security.protocol.map": "PLAINTEXT:SSL,CONTROLLER:SSL",
      "inter.broker.listener.name": "PLAINTEXT",
      "ssl.client.auth": "required",
      ...storeSettings(cluster, nodeId),
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": [security.admin.principal, ...nodePrincipals].join(";"),
    }),
  };
}

/**
 * Returns the options that add a TLS listener to each plaintext node. The listeners take the
 * addresses and certificates of `donor`, a secure cluster that is never started.
 */
export function tlsListenersFrom(donor: Cluster) {
  return {
    extraListeners: (nodeId: number) => [`SSL://${donor.node(nodeId).address}`],
    nodeSettings: (nodeId: number) => ({
      "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL",
      ...storeSettings(donor, nodeId),
    }),
  };
}

/** Adds the same listeners to a Sordini cluster that has not started yet. */
export function addTlsListeners(cluster: Cluster, donor: Cluster): void {
  const { extraListeners, nodeSettings } = tlsListenersFrom(donor);
  for (const { nodeId, dataDirectory } of cluster.nodes) {
    const configFile = join(dataDirectory, "..", "server.properties");
    const config = readFileSync(configFile, "utf8").replace(
      /^(advertised\.)?listeners=.*/gm,
      (line) => [line, ...extraListeners(nodeId)].join(","),
    );
    const added = Object.entries(nodeSettings(nodeId)).map((setting) => setting.join("="));
    writeFileSync(configFile, [config, ...added].join("\n"));
  }
}

function storeSettings({ security }: Cluster, nodeId: number): Record<string, string> {
  return {
    "ssl.keystore.type": "PEM",
    "ssl.keystore.location": security.storesOf(nodeId).keyStoreFile,
    "ssl.truststore.type": "PEM",
    "ssl.truststore.location": security.storesOf(nodeId).trustStoreFile,
  };
}
