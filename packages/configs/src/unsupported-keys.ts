// Keys that Kafka or its images know and that are not in `serverConfigs`. A key that promises
// safety is refused unless its value asks for nothing, because the user would otherwise rely on
// protection that does not exist. The others are ignored with one log line.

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

/** What to do instead of a setting that Sordini cannot honour; null if it is not such a setting. */
export function adviceForRefusedKey(key: string, value: string): string | null {
  return refusedKeys.find((rule) => rule.key.test(key) && rule.when(value.trim()))?.advice ?? null;
}

/** Keys that ask for something that Sordini does not do, when their value satisfies `when`. */
export const refusedKeys: readonly {
  readonly key: RegExp;
  readonly when: (value: string) => boolean;
  readonly advice: string;
}[] = [
  {
    key: /^(listener\.name\.[^.]+\.)?(.+\.)?(ssl|sasl)\..+/,
    when: asksForSomething,
    advice:
      "TLS and SASL are not supported yet: remove the key, and keep the port on a private network",
  },
  {
    key: /^(security\.inter\.broker\.protocol|security\.providers|principal\.builder\.class)$/,
    when: asksForSomething,
    advice: "TLS and SASL are not supported yet: remove the key, PLAINTEXT is what there is",
  },
  {
    key: /^delegation\.token\.(master|secret)\.key$|^password\.encoder\.|^certificate\.password$/,
    when: asksForSomething,
    advice: "passwords and delegation tokens are not supported yet: remove the key",
  },
  {
    key: /^(authorizer\.class\.name|super\.users)$/,
    when: asksForSomething,
    advice: "ACLs are not supported yet and every client has full access: remove the key",
  },
  {
    key: /^allow\.everyone\.if\.no\.acl\.found$/,
    when: (value) => value.toLowerCase() === "false",
    advice: "ACLs are not supported yet and every client has full access: remove the key",
  },
  {
    // What Bitnami's image makes of KAFKA_CLIENT_USERS, KAFKA_TLS_TYPE and the like.
    key: /^(client|inter\.broker|controller)\.(client\.)?(users?|passwords?|secrets?)$|^tls\./,
    when: asksForSomething,
    advice:
      "TLS and SASL are not supported yet: remove the key, and keep the port on a private network",
  },
  {
    key: /^(create\.topic|alter\.config)\.policy\.class\.name$/,
    when: asksForSomething,
    advice: "policies are not supported: remove the key",
  },
  {
    key: /^max\.connections\.per\.ip\.overrides$/,
    when: (value) => value !== "",
    advice: "limits for single addresses are not supported: use max.connections.per.ip",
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

/** Kafka's own words for "no protection". */
function asksForSomething(value: string): boolean {
  return !["", "PLAINTEXT", "NONE"].includes(value.toUpperCase());
}
