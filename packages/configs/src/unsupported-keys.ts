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
    key: /^(listener\.name\.[^.]+\.)?(.+\.)?(ssl|sasl)\..+/,
    when: enablesFeature,
    advice:
      "TLS and SASL are not supported yet: remove the key, and keep the port on a private network",
  },
  {
    key: /^(security\.inter\.broker\.protocol|security\.providers|principal\.builder\.class)$/,
    when: enablesFeature,
    advice: "TLS and SASL are not supported yet: remove the key, only PLAINTEXT is available",
  },
  {
    key: /^delegation\.token\.(master|secret)\.key$|^password\.encoder\.|^certificate\.password$/,
    when: enablesFeature,
    advice: "passwords and delegation tokens are not supported yet: remove the key",
  },
  {
    key: /^(authorizer\.class\.name|super\.users)$/,
    when: enablesFeature,
    advice: "ACLs are not supported yet and every client has full access: remove the key",
  },
  {
    key: /^allow\.everyone\.if\.no\.acl\.found$/,
    when: (value) => value.toLowerCase() === "false",
    advice: "ACLs are not supported yet and every client has full access: remove the key",
  },
  {
    // Bitnami's image derives these keys from KAFKA_CLIENT_USERS, KAFKA_TLS_TYPE and similar.
    key: /^(client|inter\.broker|controller)\.(client\.)?(users?|passwords?|secrets?)$|^tls\./,
    when: enablesFeature,
    advice:
      "TLS and SASL are not supported yet: remove the key, and keep the port on a private network",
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

/** In Kafka, an empty value, PLAINTEXT and NONE all disable the feature. */
function enablesFeature(value: string): boolean {
  return !["", "PLAINTEXT", "NONE"].includes(value.toUpperCase());
}
