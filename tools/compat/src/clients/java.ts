import { existsSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import type {
  ClientUnderTest,
  JavaStore,
  PasswordLogin,
  Security,
  TokenLogin,
} from "../adapter.ts";
import { adaptersDirectory, installDirectory, run } from "./install.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

/** The Kafka version. It must match `adapters/java/pom.xml`. */
export const kafkaVersion = "4.4.0";

/**
 * The version for the tests that need the file connectors or MirrorMaker. Maven did not have these
 * for `kafkaVersion` when it was last raised, and they do not run on another version's libraries.
 */
export const connectorsVersion = "4.3.1";

const options = ["-Xmx512m", "-XX:TieredStopAtLevel=1"];

/** Returns the `java` command for Kafka's classes, with JIT settings for short-lived programs. */
export async function javaCommand({
  logLevel = "off",
  version = kafkaVersion,
} = {}): Promise<readonly string[]> {
  const logging = `-Dorg.slf4j.simpleLogger.defaultLogLevel=${logLevel}`;
  return ["java", ...options, logging, "-cp", await kafkaClassPath(version)];
}

/**
 * Returns the class path of Kafka's broker, clients, tools, Streams and Connect, and downloads them
 * on first use. Throws MissingRuntimeError if Java or Maven is not installed.
 */
export async function kafkaClassPath(version = kafkaVersion): Promise<string> {
  const libraries = installDirectory(`kafka-${version}`);
  await run("java", ["-version"]);
  if (!existsSync(join(libraries, `connect-runtime-${version}.jar`))) {
    const pom = join(adaptersDirectory, "java", "pom.xml");
    const goal = ["dependency:copy-dependencies", `-DoutputDirectory=${libraries}`];
    const profile = version === connectorsVersion ? ["-Pconnectors"] : [];
    await run("mvn", ["-q", "-B", "-f", pom, `-Dkafka.version=${version}`, ...profile, ...goal]);
  }
  return join(libraries, "*");
}

/**
 * Compiles a source file against Kafka's classes, for a program that starts many times. Returns the
 * `java` command, to which the caller adds the name of the class.
 */
export async function compileJava(source: string): Promise<readonly string[]> {
  const libraries = await kafkaClassPath();
  const classes = installDirectory(basename(source, ".java"));
  await run("javac", ["-proc:none", "-cp", libraries, "-d", classes, source]);
  // Java uses the last class path on its command line.
  return [...(await javaCommand()), "-cp", `${libraries}${delimiter}${classes}`];
}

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
