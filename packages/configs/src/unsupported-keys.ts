// Keys that Kafka or its Docker images accept but that are not in `serverConfigs`. A key that
// enables a security or safety feature is refused, because the user would otherwise rely on
// protection that does not exist. The other keys are ignored with one log line.

/** Keys of older versions of Kafka, of its distributions, and of features that Sordini lacks. */
export const ignoredKeys: readonly RegExp[] = [
  /^log\.message\.(format\.version|timestamp\.difference\.max\.ms)$/,
  /^inter\.broker\.protocol\.version$/,
  /^(confluent|zookeeper|remote|metrics?|kafka\.metrics|unstable)\./,
  /^(offsets|transaction|group|share|controlled\.shutdown)\./,
  /\.quota\.window\./,
  /^(reserved\.broker\.max\.id|broker\.id\.generation\.enable)$/,
  /^(config\.providers|early\.start\.listeners|leader\.imbalance\.per\.broker\.percentage)\b/,
  /^ssl\.(protocol|provider|(key|trust)manager\.algorithm|secure\.random\.implementation)$/,
  /^ssl\.allow\.(dn|san)\.changes$/,
  /^sasl\.(kerberos\.|login\.(connect|read|refresh|retry)\.|server\.max\.receive\.size$)/,
  /^sasl\.oauthbearer\.(scope\.claim\.name$|token\.endpoint\.url$)/,
  /^sasl\.mechanism$/,
];

/** Returns advice for a setting that Sordini must refuse, or null for any other setting. */
export function adviceForRefusedKey(key: string, value: string): string | null {
  return refusedKeys.find((rule) => rule.key.test(key) && rule.when(value.trim()))?.advice ?? null;
}

/** Keys that enable an unsupported feature when their value satisfies `when`. */
export const refusedKeys: readonly {
  readonly key: RegExp;
  readonly when: (value: string) => boolean;
  readonly advice: string;
}[] = [
  {
    key: /(^|\.)(ssl\.engine\.factory|sasl\.login|sasl\.\w+\.callback\.handler)\.class$/,
    when: (value) => enablesFeature(value) && !isBuiltInClass(value),
    advice: "custom Java classes cannot be loaded: remove the key",
  },
  {
    key: /(^|\.)(security\.providers|principal\.builder\.class)$/,
    when: (value) => enablesFeature(value) && !isBuiltInClass(value),
    advice: "custom Java classes cannot be loaded: use ssl.principal.mapping.rules",
  },
  {
    key: /^delegation\.token\.(master|secret)\.key$/,
    when: enablesFeature,
    advice: "delegation tokens are not supported: remove the key, and use SCRAM or OAUTHBEARER",
  },
  {
    key: /^password\.encoder\./,
    when: enablesFeature,
    advice: "no secret is stored as a dynamic config, so none is encoded: remove the key",
  },
  {
    // The server translates the images' variables, such as KAFKA_SSL_KEYSTORE_FILENAME, before it
    // checks the keys. This rule and the next two refuse every spelling that it has not translated.
    key: /^ssl\.((key|trust)store\.(filename|credentials)|key\.credentials)$/,
    when: enablesFeature,
    advice: "set the location and password of the store instead, such as ssl.keystore.location",
  },
  {
    key: /^(client|inter\.broker|controller)\.(client\.)?(users?|passwords?|secrets?)$/,
    when: enablesFeature,
    advice:
      "use Kafka's sasl.* settings, or Bitnami's variables for SASL such as KAFKA_CLIENT_USERS",
  },
  {
    key: /^tls\.|^certificate\.password$/,
    when: enablesFeature,
    advice: "use Kafka's ssl.* settings, or Bitnami's variables for TLS such as KAFKA_TLS_TYPE",
  },
  {
    // Bitnami's image runs these as shell commands. Without them, all nodes would have the same id.
    key: /^(node\.id|broker\.id|controller\.quorum\.voters)\.command$/,
    when: (value) => value !== "",
    advice: "commands are not run: set the variable without _COMMAND to the value itself",
  },
  {
    key: /^(create\.topic|alter\.config)\.policy\.class\.name$/,
    when: enablesFeature,
    advice: "policies are not supported: remove the key",
  },
  {
    key: /^max\.connections\.per\.ip\.overrides$/,
    when: (value) => value !== "",
    advice: "per-address overrides are not supported: use max.connections.per.ip",
  },
  {
    key: /^cordoned\.log\.dirs$/,
    when: (value) => value !== "",
    advice: "log directories cannot be cordoned: remove the key",
  },
  {
    key: /^remote\.log\.storage\.system\.enable$/,
    when: (value) => value.toLowerCase() === "true",
    advice: "tiered storage is not supported: remove the key",
  },
];

/** Returns whether the class is one of Kafka's own, whose behavior is built into Sordini. */
function isBuiltInClass(name: string): boolean {
  const builtIn = [
    "DefaultKafkaPrincipalBuilder",
    "DefaultSslEngineFactory",
    "OAuthBearerValidatorCallbackHandler",
    "PlainServerCallbackHandler",
    "ScramServerCallbackHandler",
  ];
  return name.startsWith("org.apache.kafka.") && builtIn.includes(name.split(".").at(-1) ?? "");
}

/** In Kafka, an empty value, PLAINTEXT and NONE all disable the feature. */
function enablesFeature(value: string): boolean {
  return !["", "PLAINTEXT", "NONE"].includes(value.toUpperCase());
}
