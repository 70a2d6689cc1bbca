import { join } from "node:path";
import { compileJava, kafkaVersion } from "@sordini/toolkit/java";
import type {
  ClientUnderTest,
  JavaStore,
  PasswordLogin,
  Security,
  TokenLogin,
} from "../adapter.ts";
import { adaptersDirectory } from "./adapters-directory.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

/** Apache Kafka's Java client. */
export const kafkaClients: ClientUnderTest = {
  name: "kafka-clients",
  partitioner: "murmur2",
  isIdempotent: true,
  async prepare() {
    const java = await compileJava(join(adaptersDirectory, "java", "KafkaClients.java"));
    return {
      version: kafkaVersion,
      canReauthenticate: true,
      async open(bootstrap, security) {
        const command = [...java, ...systemProperties(security), "KafkaClients"];
        return openStdioAdapter(command, bootstrap, security && javaSettings(security));
      },
    };
  },
};

/** Since Kafka 4.0, the client requests tokens only from the URLs that a system property lists. */
function systemProperties(security: Security | undefined): readonly string[] {
  if (security?.sasl?.mechanism !== "OAUTHBEARER") return [];
  return [`-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${security.sasl.endpoint.url}`];
}

/** Returns the properties with which Java's client and Kafka's tools connect securely. */
export function javaSettings({ trustStore, certificate, sasl }: Security): Record<string, string> {
  return {
    "security.protocol": sasl === undefined ? "SSL" : "SASL_SSL",
    ...storeSettings("truststore", trustStore),
    ...(certificate && storeSettings("keystore", certificate.keyStore)),
    ...(sasl && saslSettings(sasl)),
  };
}

/** Returns the three settings of a store, which are the same for clients and brokers. */
export function storeSettings(
  kind: "keystore" | "truststore",
  { file, type, password }: JavaStore,
): Record<string, string> {
  return {
    [`ssl.${kind}.location`]: file,
    [`ssl.${kind}.type`]: type,
    [`ssl.${kind}.password`]: password,
  };
}

function saslSettings(sasl: PasswordLogin | TokenLogin): Record<string, string> {
  const prefix = "org.apache.kafka.common.security";
  if (sasl.mechanism === "OAUTHBEARER") {
    return {
      "sasl.mechanism": sasl.mechanism,
      "sasl.jaas.config": `${prefix}.oauthbearer.OAuthBearerLoginModule required;`,
      "sasl.login.callback.handler.class": `${prefix}.oauthbearer.OAuthBearerLoginCallbackHandler`,
      "sasl.oauthbearer.token.endpoint.url": sasl.endpoint.url,
      "sasl.oauthbearer.client.credentials.client.id": sasl.endpoint.clientId,
      "sasl.oauthbearer.client.credentials.client.secret": sasl.endpoint.clientSecret,
    };
  }
  const { mechanism, username, password } = sasl;
  const module = mechanism === "PLAIN" ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
  const options = `username="${username}" password="${password}"`;
  return {
    "sasl.mechanism": mechanism,
    "sasl.jaas.config": `${prefix}.${module} required ${options};`,
  };
}
