import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@sordini/testing";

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
