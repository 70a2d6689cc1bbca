// These are the server.properties files on which both products start. Each adds lines to
// `baseLines`. DIR stands for the directory with the files of `Workspace`.

export interface SettingsFile {
  readonly name: string;
  readonly lines: readonly string[];
  /** The credentials with which a client tries to log in. The default is a password. */
  readonly login?: "unsigned token";
}

const security = "org.apache.kafka.common.security";
const apps = "listener.name.apps";
const oauth = `${apps}.oauthbearer`;

const password = (text: string): string =>
  `${apps}.plain.sasl.jaas.config=${security}.plain.PlainLoginModule required user_shop="${text}";`;

/** One node has a PLAINTEXT listener, and the SASL_SSL listener APPS. */
export const baseLines: readonly string[] = [
  "process.roles=broker,controller",
  "node.id=1",
  "controller.listener.names=CONTROLLER",
  "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,APPS:SASL_SSL",
  "inter.broker.listener.name=PLAINTEXT",
  "log.dirs=DIR/data/a",
  "log.cleaner.dedupe.buffer.size=2097152",
  "controlled.shutdown.enable=false",
  "broker.heartbeat.interval.ms=50",
  "connection.failed.authentication.delay.ms=0",
  "ssl.keystore.type=PEM",
  "ssl.keystore.location=DIR/node.pem",
  `${apps}.sasl.enabled.mechanisms=PLAIN`,
  password("tulip"),
];

function file(name: string, ...lines: (string | readonly string[])[]): SettingsFile {
  return { name, lines: lines.flat() };
}

/** Takes the password from `${p:REFERENCE}`. */
function provider(kind: string, reference: string, parameter?: string): SettingsFile {
  return file(
    `${kind}ConfigProvider reads ${reference}${parameter ? ` with ${parameter}` : ""}`,
    "config.providers=p",
    `config.providers.p.class=org.apache.kafka.common.config.provider.${kind}ConfigProvider`,
    parameter ? `config.providers.p.param.${parameter}` : [],
    password(`\${p:${reference}}`),
  );
}

function tokens(name: string, jaasOptions: string, ...lines: string[]): SettingsFile {
  const module = `${security}.oauthbearer.OAuthBearerLoginModule`;
  const enabled = `${apps}.sasl.enabled.mechanisms=PLAIN,OAUTHBEARER`;
  const jaas = `${oauth}.sasl.jaas.config=${module} required ${jaasOptions};`;
  return { ...file(`OAUTHBEARER ${name}`, enabled, jaas, lines), login: "unsigned token" };
}

const unsecured = 'unsecuredLoginStringClaim_sub="node"';
const handler = `${oauth}.sasl.server.callback.handler.class=${security}.oauthbearer`;
const validator = `${handler}.OAuthBearerValidatorCallbackHandler`;
const keys = "sasl.oauthbearer.jwks.endpoint.url=KEYS_URL";

export const settingsFiles: readonly SettingsFile[] = [
  file("nothing special"),
  provider("File", "DIR/secrets/all:shop"),
  provider("File", "DIR/secrets/all:missing"),
  provider("File", "DIR/missing:shop"),
  provider("File", "DIR/secrets/all:shop", "allowed.paths=DIR/secrets"),
  provider("File", "DIR/secret/../secrets/all:shop", "allowed.paths=DIR/secret"),
  provider("File", "DIR/secret/link/all:shop", "allowed.paths=DIR/secret"),
  provider("File", "DIR/secrets/all:shop", "allowed.paths=relative"),
  provider("Directory", "DIR/secrets:shop"),
  provider("Directory", "DIR/missing:shop"),
  provider("Directory", "DIR/secret:../secrets/shop"),
  provider("Directory", "DIR/secrets:shop", "allowed.paths=DIR/secret"),
  provider("EnvVar", "SHOP_PASSWORD", "allowlist.pattern=SHOP_.*"),
  provider("EnvVar", "SHOP_PASSWORD", "allowlist.pattern=SHOP"),
  provider("EnvVar", "path:SHOP_PASSWORD"),
  provider("Vault", "shop"),
  file(
    "old TLS versions and cipher suites",
    "ssl.enabled.protocols=TLSv1.3,TLSv1.2,TLSv1.1,TLSv1",
    "ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_DHE_RSA_WITH_AES_256_GCM_SHA384," +
      "TLS_EMPTY_RENEGOTIATION_INFO_SCSV",
  ),
  file(
    "values that no listener uses",
    "sasl.enabled.mechanisms=GSSAPI",
    "sasl.mechanism.inter.broker.protocol=GSSAPI",
    "sasl.mechanism.controller.protocol=PLAINTEXT",
    "ssl.endpoint.identification.algorithm=none",
    "ssl.truststore.type=JCEKS",
    "allow.everyone.if.no.acl.found=yes",
  ),
  file(
    "keys that Kafka does not know",
    "sasl.mechanisms=PLAIN",
    "ssl.enabled.mechanisms=PLAIN,SSL",
    "security.protocol=SASL_SSL",
    "password.encoder.secret=tulip",
    "zookeeper.connect=localhost:2181",
    "ssl.keystore.filename=node.jks",
    "tls.client.auth=required",
    "client.users=shop",
  ),
  file(
    "prefixes that match no listener",
    "listener.name.APPS.ssl.client.auth=required",
    "listener.name.other.ssl.client.auth=always",
    `${apps}.gssapi.sasl.jaas.config=com.sun.security.auth.module.Krb5LoginModule required;`,
  ),
  file("an invalid prefixed value", `${apps}.ssl.client.auth=always`),
  file("a client's JAAS entry", `sasl.jaas.config=${security}.scram.ScramLoginModule required;`),
  file(
    "Kafka's own classes",
    "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users=User:ANONYMOUS",
    `principal.builder.class=${security}.authenticator.DefaultKafkaPrincipalBuilder`,
    `ssl.engine.factory.class=${security}.ssl.CommonNameLoggingSslEngineFactory`,
    `${apps}.plain.sasl.login.class=${security}.authenticator.DefaultLogin`,
    `sasl.client.callback.handler.class=${security}.authenticator.SaslClientCallbackHandler`,
    `${apps}.plain.sasl.server.callback.handler.class=` +
      `${security}.plain.internals.PlainServerCallbackHandler`,
    "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
    "metric.reporters=org.apache.kafka.common.metrics.JmxReporter",
    "kafka.metrics.reporters=kafka.metrics.KafkaCSVMetricsReporter",
    "kafka.csv.metrics.dir=DIR/data/metrics",
    "group.consumer.assignors=org.apache.kafka.coordinator.group.assignor.RangeAssignor",
  ),
  ...[
    "authorizer.class.name",
    "principal.builder.class",
    "create.topic.policy.class.name",
    "sasl.oauthbearer.jwt.validator.class",
    `${apps}.plain.sasl.server.callback.handler.class`,
  ].map((key) => file(`a plug-in in ${key}`, `${key}=com.example.Plugin`)),
  file("delegation tokens", "delegation.token.secret.key=tulip"),
  file("two log directories", "log.dirs=DIR/data/a,DIR/data/b"),
  file(
    "an allow-list of addresses",
    "max.connections.per.ip=0",
    "max.connections.per.ip.overrides=localhost:100,10.0.0.1:5",
  ),
  file("no address may connect", "max.connections.per.ip=0"),
  file("a listener's limits", `${apps}.max.connections=100`, `${apps}.num.network.threads=1`),
  tokens("with the unsecured validator", unsecured),
  tokens("with a required scope", `${unsecured} unsecuredValidatorRequiredScope="admin"`),
  tokens("without options", ""),
  tokens("with a validator without keys", unsecured, validator),
  tokens("without an issuer", "", validator, keys, "sasl.oauthbearer.expected.audience=kafka"),
  tokens(
    "with any issuer and audience",
    unsecured,
    validator,
    keys,
    `sasl.oauthbearer.jwt.validator.class=${security}.oauthbearer.BrokerJwtValidator`,
    "sasl.oauthbearer.allow.unverified.issuer=true",
    "sasl.oauthbearer.allow.unverified.audience=true",
  ),
];
