import { expect, test } from "vitest";
import { loadInImage, valuesOn } from "./support.ts";

const variables = {
  KAFKA_ADVERTISED_LISTENERS: "SSL://localhost:9092",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "SSL:SSL,CONTROLLER:PLAINTEXT",
  KAFKA_SSL_KEYSTORE_FILENAME: "node.jks",
  KAFKA_SSL_KEYSTORE_CREDENTIALS: "store",
  KAFKA_SSL_KEY_CREDENTIALS: "key",
  KAFKA_SSL_TRUSTSTORE_FILENAME: "trust.jks",
  KAFKA_SSL_TRUSTSTORE_CREDENTIALS: "trust",
};
const secrets = {
  "/etc/kafka/secrets/store": "store-secret\n",
  "/etc/kafka/secrets/key": "key-secret\r\n",
  "/etc/kafka/secrets/trust": "trust-secret",
};

test("the variables name the stores and their passwords in /etc/kafka/secrets", () => {
  const loaded = loadInImage(variables, secrets);
  const expected = {
    "ssl.keystore.location": "/etc/kafka/secrets/node.jks",
    "ssl.keystore.password": "store-secret",
    "ssl.key.password": "key-secret",
    "ssl.truststore.location": "/etc/kafka/secrets/trust.jks",
    "ssl.truststore.password": "trust-secret",
  };
  expect(valuesOn(loaded, "SSL", Object.keys(expected))).toEqual(Object.values(expected));
  expect(loaded.notices).toEqual([]);
  expect([...loaded.config.settings.values()].join()).not.toContain("-secret");
});

test("a password in the place of a file name is an error, and is not shown", () => {
  const load = () => loadInImage({ ...variables, KAFKA_SSL_KEY_CREDENTIALS: "hunter2" }, secrets);
  expect(load).toThrow("/etc/kafka/secrets that KAFKA_SSL_KEY_CREDENTIALS names (ENOENT)");
  expect(load).not.toThrow("hunter2");
});

test.each([
  ["SSL", secrets, "key-secret"],
  ["SECURE", secrets, "direct"],
  ["SECURE", {}, "direct"],
])(
  "with the listener %s, the variable that applies in Apache's image wins",
  (name, files, expected) => {
    const given = {
      ...variables,
      KAFKA_ADVERTISED_LISTENERS: `${name}://localhost:9092`,
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: `${name}:SSL,CONTROLLER:PLAINTEXT`,
      KAFKA_SSL_KEY_PASSWORD: "direct",
    };
    expect(valuesOn(loadInImage(given, files), name, ["ssl.key.password"])).toEqual([expected]);
  },
);

test("an empty variable counts as not set", () => {
  expect(loadInImage({ KAFKA_SSL_KEY_CREDENTIALS: "" }).notices).toEqual([]);
});
