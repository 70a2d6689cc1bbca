import type { Cluster, PasswordLogin, TlsContents } from "@sordini/testing";

/** What a client needs for SASL_SSL. The fields are options of the SDK's `Client`. */
export interface Credentials {
  readonly tls: TlsContents;
  readonly sasl: PasswordLogin;
}

/**
 * Creates the user as which a secure run produces and consumes. It is not a super user, so every
 * request depends on its ACLs, which cover the names that start with "chaos".
 */
export async function createWorkloadUser({ security }: Cluster): Promise<Credentials> {
  const names = ["chaos*"];
  const permissions = { produce: names, consume: names, groups: names, transactionalIds: names };
  const { tls, sasl } = (await security.createUser("chaos", permissions)).clientOptions;
  if (tls === undefined || sasl === undefined) throw new Error("The cluster must use SASL_SSL");
  return { tls, sasl };
}

/** Returns the options for `new Kafka(...)`. kafkajs modifies its `sasl`, so it gets a copy. */
export function kafkajsSecurityOf(credentials: Credentials | undefined) {
  return credentials === undefined ? {} : { ssl: credentials.tls, sasl: { ...credentials.sasl } };
}

/** Returns the properties for librdkafka. */
export function librdkafkaSecurityOf(credentials: Credentials | undefined): Record<string, string> {
  if (credentials === undefined) return {};
  const { tls, sasl } = credentials;
  return {
    "security.protocol": "SASL_SSL",
    "ssl.ca.pem": tls.ca,
    "sasl.mechanism": sasl.mechanism.toUpperCase(),
    "sasl.username": sasl.username,
    "sasl.password": sasl.password,
  };
}

/** Returns the properties for Kafka's Java client. */
export function javaSecurityOf(credentials: Credentials | undefined): Record<string, string> {
  if (credentials === undefined) return {};
  const { tls, sasl } = credentials;
  const loginModule = "org.apache.kafka.common.security.scram.ScramLoginModule";
  const login = `username="${sasl.username}" password="${sasl.password}"`;
  return {
    "security.protocol": "SASL_SSL",
    "ssl.truststore.type": "PEM",
    "ssl.truststore.certificates": tls.ca,
    "sasl.mechanism": sasl.mechanism.toUpperCase(),
    "sasl.jaas.config": `${loginModule} required ${login};`,
  };
}
