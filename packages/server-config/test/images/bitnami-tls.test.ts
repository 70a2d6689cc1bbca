import { expect, test } from "vitest";
import { loadInImage, valuesOn } from "./support.ts";

const listeners = {
  KAFKA_CFG_ADVERTISED_LISTENERS: "INSIDE://kafka:9092,OUTSIDE://localhost:9094",
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: "INSIDE:SSL,OUTSIDE:SSL,CONTROLLER:PLAINTEXT",
};
const certs = "/bitnami/kafka/config/certs";
const storesIn = (directory: string) => ({
  [`${directory}/kafka.keystore.jks`]: "",
  [`${directory}/kafka.truststore.jks`]: "",
});

test.each([certs, "/opt/bitnami/kafka/config/certs"])("JKS stores are found in %s", (directory) => {
  const variables = { ...listeners, KAFKA_CERTIFICATE_PASSWORD: "secret" };
  const loaded = loadInImage(variables, storesIn(directory));
  const expected = {
    "ssl.keystore.location": `${directory}/kafka.keystore.jks`,
    "ssl.truststore.location": `${directory}/kafka.truststore.jks`,
    "ssl.key.password": "secret",
    "ssl.keystore.password": "secret",
    "ssl.truststore.password": "secret",
  };
  expect(valuesOn(loaded, "INSIDE", Object.keys(expected))).toEqual(Object.values(expected));
  expect(loaded.notices).toEqual([]);
});

test("a PEM key store consists of two files", () => {
  const loaded = loadInImage(
    { ...listeners, KAFKA_TLS_TYPE: "PEM", KAFKA_TLS_TRUSTSTORE_FILE: "/ca.pem" },
    { [`${certs}/kafka.keystore.key`]: "key\n", [`${certs}/kafka.keystore.pem`]: "chain\n" },
  );
  const keys = ["ssl.keystore.key", "ssl.keystore.certificate.chain", "ssl.truststore.location"];
  expect(valuesOn(loaded, "INSIDE", keys)).toEqual(["key", "chain", "/ca.pem"]);
});

test.each([
  [{}, ["required", "required"]],
  [{ KAFKA_CFG_SSL_KEYSTORE_LOCATION: "/other.jks" }, ["required", "required"]],
  [{ KAFKA_TLS_CLIENT_AUTH: "none" }, ["none", "none"]],
  [{ KAFKA_TLS_OUTSIDE_CLIENT_AUTH: "requested" }, ["required", "requested"]],
  [
    { KAFKA_TLS_CLIENT_AUTH: "none", KAFKA_CFG_SSL_CLIENT_AUTH: "requested" },
    ["requested", "requested"],
  ],
])("with %j, client certificates are %j", (variables, expected) => {
  const loaded = loadInImage({ ...listeners, ...variables }, storesIn(certs));
  const values = ["INSIDE", "OUTSIDE"].flatMap((name) =>
    valuesOn(loaded, name, ["ssl.client.auth"]),
  );
  expect(values).toEqual(expected);
});

test("client certificates are not required without Bitnami's stores and variables", () => {
  expect(valuesOn(loadInImage(listeners), "INSIDE", ["ssl.client.auth"])).toEqual(["none"]);
});

test("a listener looks for a missing key store where Bitnami's image expects it", () => {
  const loaded = loadInImage({ ...listeners, KAFKA_TLS_TYPE: "JKS" });
  const [location] = valuesOn(loaded, "INSIDE", ["ssl.keystore.location"]);
  expect(location).toBe(`${certs}/kafka.keystore.jks`);
});

test.each([
  [{ KAFKA_TLS_TYPE: "P12" }, "KAFKA_TLS_TYPE=P12 is not valid"],
  [{ KAFKA_TLS_CLIENT_AUTH: "yes" }, "KAFKA_TLS_CLIENT_AUTH: ssl.client.auth=yes is not"],
  [{ KAFKA_TLS_OUTSID_CLIENT_AUTH: "required" }, "did you mean listener.name.outside."],
  [
    { KAFKA_TLS_OTHER_CLIENT_AUTH: "required", SORDINI_CONFIG_STRICT: "true" },
    "applies to no listener",
  ],
])("%j is an error", (variables, message) => {
  expect(() => loadInImage({ ...listeners, ...variables }, storesIn(certs))).toThrow(message);
});
