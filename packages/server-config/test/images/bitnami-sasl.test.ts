import { nodeSaslOptions, readSaslSettings } from "@sordini/security/sasl";
import { expect, test } from "vitest";
import { readInitialUsers } from "../../src/initial-users.ts";
import type { LoadedConfig } from "../../src/load.ts";
import { loadInImage, valuesOn } from "./support.ts";

const variables = {
  KAFKA_CFG_ADVERTISED_LISTENERS: "CLIENT://localhost:9092,INTERNAL://kafka:9094",
  KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP:
    "CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
  KAFKA_CFG_INTER_BROKER_LISTENER_NAME: "INTERNAL",
  KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: "SCRAM-SHA-512",
  KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL: "PLAIN",
  KAFKA_CLIENT_USERS: "alice,bob",
  KAFKA_CLIENT_PASSWORDS: 'a"\\:secret;b-secret',
  KAFKA_INTER_BROKER_USER: "broker",
  KAFKA_INTER_BROKER_PASSWORD: 'broker "secret"',
  KAFKA_CONTROLLER_PASSWORD: "controller-secret",
};

const settingsOf = ({ config }: LoadedConfig, listener: string) => ({
  listener,
  settingsOf: (mechanism?: string) => config.security.forListener(listener, mechanism),
});

test("a client listener accepts the client users with three mechanisms", async () => {
  const loaded = loadInImage(variables);
  const { mechanisms } = readSaslSettings(settingsOf(loaded, "CLIENT"), { servesNodes: false });
  const passwords = new Map(Object.entries({ alice: 'a"\\:secret', bob: "b-secret" }));
  expect(mechanisms).toEqual([
    { mechanism: "PLAIN", nodeSecret: null, passwords },
    { mechanism: "SCRAM-SHA-256", nodeSecret: null },
    { mechanism: "SCRAM-SHA-512", nodeSecret: null },
  ]);
  const stored = await readInitialUsers(loaded.config);
  expect(stored.map(({ user }) => user)).toEqual(["alice", "alice", "bob", "bob"]);
  expect(loaded.notices).toEqual([]);
  expect([...loaded.config.settings.values()].join()).not.toContain("secret");
});

test("brokers and controllers have separate logins", () => {
  const loaded = loadInImage(variables);
  expect(nodeSaslOptions(settingsOf(loaded, "INTERNAL"), "broker")).toEqual({
    mechanism: "scram-sha-512",
    username: "broker",
    password: 'broker "secret"',
  });
  const nodeSecret = { username: "controller_user", password: "controller-secret" };
  const { mechanisms } = readSaslSettings(settingsOf(loaded, "CONTROLLER"), { servesNodes: true });
  expect(mechanisms).toEqual([{ mechanism: "PLAIN", nodeSecret, passwords: new Map() }]);
});

test("no user is stored if only PLAIN is enabled, so a removed user cannot log in", async () => {
  const { config } = loadInImage({ ...variables, KAFKA_CFG_SASL_ENABLED_MECHANISMS: "PLAIN" });
  expect(await readInitialUsers(config)).toEqual([]);
});

test("KAFKA_OPTS may name the JAAS file that Bitnami's image generates or copies", () => {
  const fileFor = (path: string, files = {}) => {
    const options = { KAFKA_OPTS: `-Djava.security.auth.login.config=${path}` };
    const loaded = loadInImage({ ...variables, ...options }, files);
    return valuesOn(loaded, "CONTROLLER", ["sordini.sasl.jaas.file"])[0];
  };
  const mounted = "/bitnami/kafka/config/kafka_jaas.conf";
  expect(fileFor(`/opt${mounted}`)).toBeNull();
  expect(fileFor(`/opt${mounted}`, { [mounted]: "" })).toBe(mounted);
  expect(fileFor("/etc/missing.conf")).toBe("/etc/missing.conf");
});

test("a mounted JAAS file replaces the entries for the variables", () => {
  const path = "/opt/bitnami/kafka/config/kafka_jaas.conf";
  const loaded = loadInImage(variables, { [path]: "" });
  const keys = ["sordini.sasl.jaas.file", "sasl.jaas.config"];
  expect(valuesOn(loaded, "CONTROLLER", keys)).toEqual([path, null]);
});

test.each([
  [{ KAFKA_CLIENT_PASSWORDS: "" }, "KAFKA_CLIENT_USERS needs KAFKA_CLIENT_PASSWORDS"],
  [{ KAFKA_INTER_BROKER_PASSWORD: undefined }, "there is no default password"],
  [{ KAFKA_CLIENT_PASSWORDS: "one-secret" }, "has 2 entries and KAFKA_CLIENT_PASSWORDS has 1"],
  [{ KAFKA_CLIENT_USERS: "a:b,c" }, "contains a colon"],
  [{ SORDINI_INITIAL_USERS: "eve:secret" }, "conflicts with SORDINI_INITIAL_USERS"],
])("%j is an error that shows no password", (changes, message) => {
  const load = () => loadInImage({ ...variables, ...changes });
  expect(load).toThrow(message);
  expect(load).not.toThrow("secret");
});
