import { isBuiltInClass } from "./built-in-classes.ts";
import { parseList } from "./java-syntax.ts";
import { parsePrefixedKey } from "./security-settings.ts";

// Kafka or its Docker images accept these keys, but they are not in `serverConfigs`. A key is
// refused only if ignoring it would leave a node more open, or less durable, than Kafka with the
// same settings.

/** How a setting that Sordini does not implement is treated. */
export type UnsupportedSetting =
  { readonly action: "ignore" } | { readonly action: "warn" | "refuse"; readonly advice: string };

/** Classifies a key that is not in `serverConfigs`. Returns null if it is unknown. */
export function classifyUnsupported(key: string, value: string): UnsupportedSetting | null {
  const plainKey = parsePrefixedKey(key)?.key ?? key;
  const rule = rules.find((each) => each.key.test(plainKey) || each.key.test(key));
  if (rule?.when(value.trim())) return { action: rule.action, advice: rule.advice };
  const isIgnored = ignoredKeys.some((pattern) => pattern.test(plainKey)) || isDiscardedKey(key);
  return rule !== undefined || isIgnored ? { action: "ignore" } : null;
}

/** Returns whether a dynamic change of this key succeeds although its value is not stored. */
export function isDiscardedKey(key: string): boolean {
  const plainKey = parsePrefixedKey(key)?.key ?? key;
  if (plainKey === "num.network.threads") return plainKey !== key;
  return discardedKeys.some((pattern) => pattern.test(plainKey));
}

/** These keys tune Java or Kerberos, or belong to older versions or other distributions. */
const discardedKeys: readonly RegExp[] = [
  /^log\.message\.(format\.version|timestamp\.difference\.max\.ms)$/,
  /^(confluent|gssapi|sasl\.kerberos|sasl\.login\.(connect|read|refresh|retry))\./,
  /^config\.providers\b/,
  /^group\.(consumer|share|streams)\.assignor\.offload\.enable$/,
  /^ssl\.(protocol|provider|(key|trust)manager\.algorithm|secure\.random\.implementation)$/,
];

/** These keys have no effect either, and Kafka reads them only at startup. */
const ignoredKeys: readonly RegExp[] = [
  /^(inter\.broker\.protocol\.version|reserved\.broker\.max\.id|broker\.id\.generation\.enable)$/,
  /^(zookeeper|password\.encoder|remote|rsm|rlmm|metrics?|kafka\.(csv\.)?metrics|unstable)\./,
  // These prefixes are narrow, so that a new or misspelled key of a coordinator gives a warning.
  /^(group\.streams|share\.coordinator|controlled\.shutdown|delegation\.token)\./,
  /^group\.(consumer\.regex\.refresh|share\.(initialize\.retry|m(in|ax)\.assignment))\.interval\./,
  /^(group\.coordinator\.new\.enable|offsets\.commit\.required\.acks|share\.fetch\.purgatory\..*)$/,
  /^(add\.partitions\.to\.txn|controller\.performance|internal\.metadata)\./,
  /\.quota\.window\./,
  /^(early\.start\.listeners|leader\.imbalance\.per\.broker\.percentage)$/,
  /^(log\.initial\.task\.delay|server\.max\.startup\.time)\.ms$/,
  /^(producer\.id\.expiration\.check|unclean\.leader\.election)\.interval\.ms$/,
  /^ssl\.allow\.(dn|san)\.changes$/,
  /^sasl\.mechanism(\.(controller|inter\.broker)\.protocol)?$/,
  /^sasl\.oauthbearer\.(assertion\b|scope\.)/,
];

export const reportersAdvice = "Java reporters cannot be loaded: scrape the HTTP path /metrics";

/** Each rule applies to the keys that enable a feature if their value satisfies `when`. */
const rules: readonly {
  readonly key: RegExp;
  readonly when: (value: string) => boolean;
  readonly action: "warn" | "refuse";
  readonly advice: string;
}[] = [
  {
    key: /(^|\.)(ssl\.engine\.factory|sasl\.oauthbearer\.jwt\.validator)\.class$/,
    when: isCustomClass,
    action: "refuse",
    advice: "custom Java classes cannot be loaded: remove the key",
  },
  {
    key: /(^|\.)(security\.providers|principal\.builder\.class)$/,
    when: isCustomClass,
    action: "refuse",
    advice: "custom Java classes cannot be loaded: use ssl.principal.mapping.rules",
  },
  {
    key: /^(create\.topic|alter\.config)\.policy\.class\.name$/,
    when: enablesFeature,
    action: "refuse",
    advice: "policies are not supported: remove the key",
  },
  {
    // Bitnami's image runs these as shell commands. Without them, all nodes would have the same id.
    key: /^(node\.id|broker\.id|controller\.quorum\.voters)\.command$/,
    when: (value) => value !== "",
    action: "refuse",
    advice: "commands are not run: set the variable without _COMMAND to the value itself",
  },
  {
    // With this variable, older versions of Bitnami's image require certificates.
    key: /^tls\.inter\.broker\.auth$/,
    when: enablesFeature,
    action: "refuse",
    advice: "use Bitnami's variables for TLS of one listener, such as KAFKA_TLS_NAME_CLIENT_AUTH",
  },
  {
    // These classes obtain the node's own credentials, and do not check those of clients.
    key: /^sasl\.(login|(login|client)\.callback\.handler|oauthbearer\.jwt\.retriever)\.class$/,
    when: isCustomClass,
    action: "warn",
    advice: "custom Java classes cannot be loaded, so the node logs in with its JAAS options",
  },
  {
    key: /^client\.quota\.callback\.class$/,
    when: enablesFeature,
    action: "warn",
    advice: "custom Java classes cannot be loaded: set quotas with `sordini quota`",
  },
  {
    key: /^delegation\.token\.(master|secret)\.key$/,
    when: enablesFeature,
    action: "warn",
    advice: "delegation tokens are not supported: use SCRAM or OAUTHBEARER",
  },
  {
    // The server translates the images' variables, such as KAFKA_SSL_KEYSTORE_FILENAME, before it
    // checks the keys. This rule and the next two cover the spellings that the images ignore too.
    key: /^ssl\.((key|trust)store\.(filename|credentials)|key\.credentials)$/,
    when: enablesFeature,
    action: "warn",
    advice: "set the location and password of the store instead, such as ssl.keystore.location",
  },
  {
    key: /^(client|inter\.broker|controller)\.(client\.)?(users?|passwords?|secrets?)$/,
    when: enablesFeature,
    action: "warn",
    advice:
      "use Kafka's sasl.* settings, or Bitnami's variables for SASL such as KAFKA_CLIENT_USERS",
  },
  {
    key: /^tls\.|^certificate\.password$/,
    when: enablesFeature,
    action: "warn",
    advice: "use Kafka's ssl.* settings, or Bitnami's variables for TLS such as KAFKA_TLS_TYPE",
  },
  {
    key: /^listener\.name\.[^.]+\.max\.connection(s|\.creation\.rate)$/,
    when: (value) => value !== "2147483647",
    action: "warn",
    advice: "all client listeners share one limit: set it without the prefix",
  },
  {
    key: /^cordoned\.log\.dirs$/,
    when: (value) => parseList(value).length > 0,
    action: "warn",
    advice: "log directories cannot be cordoned: use `sordini broker drain`",
  },
  {
    key: /^remote\.log\.storage\.system\.enable$/,
    when: isTrue,
    action: "warn",
    advice: "tiered storage needs no plug-in: set sordini.object.store.url instead",
  },
  {
    key: /^kafka\.metrics\.reporters$/,
    when: enablesFeature,
    action: "warn",
    advice: reportersAdvice,
  },
  {
    key: /^transaction\.two\.phase\.commit\.enable$/,
    when: isTrue,
    action: "warn",
    advice: "two-phase commit (KIP-939) is not supported",
  },
  {
    key: /^zookeeper\.metadata\.migration\.enable$/,
    when: isTrue,
    action: "warn",
    advice: "metadata cannot be migrated from ZooKeeper",
  },
  {
    key: /^advertised\.(host\.name|port)$/,
    when: enablesFeature,
    action: "warn",
    advice: "Kafka 3.0 removed this key: set advertised.listeners to PLAINTEXT://HOST:PORT",
  },
  {
    // The start script of wurstmeister's image creates these topics.
    key: /^create\.topics$/,
    when: enablesFeature,
    action: "warn",
    advice: "no topics are created at startup: use `sordini topic create`",
  },
  {
    key: /^group\.share\.enable$/,
    when: (value) => !isTrue(value),
    action: "warn",
    advice: "share groups cannot be disabled: restrict them with ACLs",
  },
  {
    key: /^group\.share\.(assignors|(persister|dlq\.manager)\.class\.name)$/,
    when: (value) => !/^(simple|org\.apache\.kafka\..*\.(SimpleAssignor|Default\w+))$/.test(value),
    action: "warn",
    advice: "share groups always use the built-in assignor, storage and dead letters",
  },
  {
    key: /^log\.message\.timestamp\.difference\.max\.ms$/,
    when: (value) => value !== "9223372036854775807",
    action: "warn",
    advice: "set log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms",
  },
  {
    key: /^sasl\.server\.max\.receive\.size$/,
    when: (value) => value !== "524288",
    action: "warn",
    advice: "the size limit of a SASL message is fixed",
  },
  {
    key: /^sasl\.oauthbearer\.assertion\.(private\.key\.)?file$/,
    when: enablesFeature,
    action: "warn",
    advice: "a node cannot log in with a JWT assertion: use a client id and a secret",
  },
  {
    key: /^ssl\.provider$/,
    when: enablesFeature,
    action: "warn",
    advice: "TLS always uses the OpenSSL library of Node",
  },
  {
    key: /^unstable\.(api|feature)\.versions\.enable$/,
    when: isTrue,
    action: "warn",
    advice: "Kafka's unreleased APIs and features are not supported",
  },
  {
    key: /^confluent\.(schema\.registry\.url|(key|value)\.schema\.validation)$/,
    when: isSwitchedOn,
    action: "warn",
    advice: "brokers do not validate records against their schemas",
  },
  {
    // The exceptions concern the licence, reports to Confluent, and Confluent's internal topics.
    key: /^confluent\.(?!(license|support|metrics)\b|.*\.(replication(\.factor)?|replicas|isr)$)/,
    when: isSwitchedOn,
    action: "warn",
    advice: "the features of Confluent Server are not supported: remove the key",
  },
];

function isTrue(value: string): boolean {
  return value.toLowerCase() === "true";
}

function isSwitchedOn(value: string): boolean {
  return enablesFeature(value) && value.toLowerCase() !== "false";
}

/** Sordini is at least as strict as each of the security classes that ship with Kafka. */
function isCustomClass(name: string): boolean {
  return enablesFeature(name) && !isBuiltInClass(name);
}

/** In Kafka, an empty value, PLAINTEXT and NONE all disable the feature. */
function enablesFeature(value: string): boolean {
  return !["", "PLAINTEXT", "NONE"].includes(value.toUpperCase());
}
