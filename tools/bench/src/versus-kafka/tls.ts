import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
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
      "ssl.keystore.type": "PEM",
      "ssl.keystore.location": security.storesOf(nodeId).keyStoreFile,
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": security.storesOf(nodeId).trustStoreFile,
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": [security.admin.principal, ...nodePrincipals].join(";"),
    }),
  };
}
