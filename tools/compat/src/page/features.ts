import { markdownTable } from "@sordini/toolkit/markdown-table";
const supported: Readonly<Record<string, string>> = {
  "Produce and fetch": "With `acks` 0, 1 and `all`, and with incremental fetch sessions",
  Compression: "gzip, Snappy, LZ4 and zstd",
  "Idempotent producers": "",
  "Transactions and exactly-once processing": "With both versions of the protocol (KIP-890)",
  "Consumer groups, classic protocol": "With static membership and cooperative rebalancing",
  "Consumer groups, KIP-848 protocol": "With online upgrades of classic groups",
  "Retention and log compaction": "",
  "Topic, config and group administration": "",
  "Preferred leader election": "",
  "Eligible leader replicas (KIP-966)": "",
  "Partition reassignment": "With throttles, cancellation and changes of the replication factor",
  "TLS and mutual TLS": "With PEM, PKCS#12 and JKS stores, which reload without a restart",
  "SASL authentication": "PLAIN, SCRAM and OAUTHBEARER, with re-authentication (KIP-368)",
  ACLs: "With CIDR hosts and an audit-only mode",
  "Share groups (KIP-932)": "With lock renewal (KIP-1222) and dead letters (KIP-1191)",
  "Client quotas": "",
  "Adding and removing controllers (KIP-853)": "",
  "Tiered storage (KIP-405)":
    "Built in, for S3 or a shared directory. Kafka's plug-ins are not used",
};

const missing: Readonly<Record<string, string>> = {
  "Two-phase commit (KIP-939)": "",
  "Kerberos (SASL/GSSAPI)": "Use SCRAM, OAUTHBEARER or mutual TLS",
  "Delegation tokens": "",
  "Streams groups (KIP-1071)": "",
  "Multiple log directories": "With `--brokers N`, each of N directories has its own broker",
  "JMX metrics and client telemetry (KIP-714)": "Each node serves Prometheus metrics instead",
};

/** Returns the table of Kafka features that Sordini has or lacks. It is maintained by hand. */
export function featureTable(): string {
  return markdownTable(
    ["Feature", "Supported", "Notes"],
    [
      ...Object.entries(supported).map(([feature, note]) => [feature, "yes", note]),
      ...Object.entries(missing).map(([feature, note]) => [feature, "**no**", note]),
    ],
  );
}
