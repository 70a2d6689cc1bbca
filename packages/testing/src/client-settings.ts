/** The ready-to-use settings with which each kind of client connects as one user. */
export interface ClientSettings {
  /** For `new Client(...)` of `@sordini/client`. */
  readonly clientOptions: { bootstrap: string; tls?: TlsContents; sasl?: PasswordLogin };
  /** For `new Kafka(...)` of kafkajs. */
  readonly kafkajsOptions: { brokers: string[]; ssl?: TlsContents; sasl?: PasswordLogin };
  /** For Kafka's Java client, and for the `--command-config` file of Kafka's tools. */
  readonly javaProperties: Readonly<Record<string, string>>;
  /** For librdkafka, and for the clients that are built on it, such as kcat. */
  readonly librdkafkaProperties: Readonly<Record<string, string>>;
}

/** The CA, and for mutual TLS the client's certificate and key, in PEM format. */
export interface TlsContents {
  readonly ca: string;
  readonly cert?: string;
  readonly key?: string;
}

/** A login with SCRAM-SHA-512. The same password also works with SCRAM-SHA-256 and PLAIN. */
export interface PasswordLogin {
  readonly mechanism: "scram-sha-512";
  readonly username: string;
  readonly password: string;
}

/** Returns the settings for a cluster without TLS or SASL. */
export function plaintextSettings(bootstrap: string): ClientSettings {
  return {
    clientOptions: { bootstrap },
    kafkajsOptions: { brokers: bootstrap.split(",") },
    javaProperties: { "bootstrap.servers": bootstrap },
    librdkafkaProperties: { "bootstrap.servers": bootstrap },
  };
}

/** The cluster's address, and the CA that a client must trust to connect to it. */
export interface Trust {
  readonly bootstrap: string;
  readonly ca: string;
  readonly caFile: string;
}

/** Returns the settings of a user who logs in with SCRAM-SHA-512 over TLS. */
export function saslSettings(
  { bootstrap, ca, caFile }: Trust,
  { username, password }: Omit<PasswordLogin, "mechanism">,
): ClientSettings {
  const sasl = { mechanism: "scram-sha-512", username, password } as const;
  const common = {
    "bootstrap.servers": bootstrap,
    "security.protocol": "SASL_SSL",
    "sasl.mechanism": "SCRAM-SHA-512",
  };
  // For printable text, the string syntax of JAAS is that of JSON.
  const login = `username=${JSON.stringify(username)} password=${JSON.stringify(password)}`;
  const loginModule = "org.apache.kafka.common.security.scram.ScramLoginModule";
  return {
    clientOptions: { bootstrap, tls: { ca }, sasl },
    // kafkajs adds a property to its `sasl`, which the SDK would reject as an unknown option.
    kafkajsOptions: { brokers: bootstrap.split(","), ssl: { ca }, sasl: { ...sasl } },
    javaProperties: {
      ...common,
      "sasl.jaas.config": `${loginModule} required ${login};`,
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": caFile,
    },
    librdkafkaProperties: {
      ...common,
      "sasl.username": username,
      "sasl.password": password,
      "ssl.ca.location": caFile,
    },
  };
}

/** Returns the settings of a user who presents a certificate. */
export function mutualTlsSettings(
  { bootstrap, ca, caFile }: Trust,
  { cert, key, keyStoreFile }: Readonly<Record<"cert" | "key" | "keyStoreFile", string>>,
): ClientSettings {
  const common = { "bootstrap.servers": bootstrap, "security.protocol": "SSL" };
  return {
    clientOptions: { bootstrap, tls: { ca, cert, key } },
    kafkajsOptions: { brokers: bootstrap.split(","), ssl: { ca, cert, key } },
    javaProperties: {
      ...common,
      "ssl.keystore.type": "PEM",
      "ssl.keystore.location": keyStoreFile,
      "ssl.truststore.type": "PEM",
      "ssl.truststore.location": caFile,
    },
    librdkafkaProperties: {
      ...common,
      "ssl.certificate.location": keyStoreFile,
      "ssl.key.location": keyStoreFile,
      "ssl.ca.location": caFile,
    },
  };
}
