import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { nodeSaslOptions, readSaslSettings } from "../../src/sasl/index.ts";
import { parseJaasEntries } from "../../src/sasl/jaas.ts";
import { plainModule, scramModule, settingsFrom } from "./support.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-jaas-"));
afterAll(() => rmSync(directory, { recursive: true }));

function jaasFile(text: string | Buffer) {
  const path = join(directory, "jaas.conf");
  writeFileSync(path, text);
  return { "sordini.sasl.jaas.file": path };
}

function read(given: Readonly<Record<string, string>>) {
  return readSaslSettings(settingsFrom(given), { servesNodes: true }).mechanisms;
}

test("JAAS values may be words or quoted strings, with comments between them", () => {
  const text = String.raw`a.B REQUIRED // c="1"
    word=x-1 /* d="2"; */ "user_a@b" = 'x";//y' escaped="\"\\\t\101" empty="";`;
  const options = { word: "x-1", "user_a@b": 'x";//y', escaped: '"\\\tA', empty: "" };
  expect(parseJaasEntries(text)).toEqual([
    { module: "a.B", options: new Map(Object.entries(options)) },
  ]);
});

test.each([
  [`${plainModule} user_a="hunter2"`, 'expected an option or ";" at line 1, column 82'],
  [`${plainModule} user_a="hunter2;`, "expected a value in quotes"],
  [`${plainModule} user_a=hunter2 hunter2;`, 'expected "="'],
  ["a.B hunter2;", "expected a control flag"],
  ['com.acme.LdapLoginModule required password="hunter2";', "must name the login module"],
])("S12: the error for %s shows no password", (text, reason) => {
  const attempt = () => read({ "sasl.jaas.config": text });
  expect(attempt).toThrow(reason);
  expect(attempt).toThrow(/^sasl\.jaas\.config (?!.*hunter2)/);
});

const file = `
KafkaServer { ${plainModule} user_general="1"; };
outside.KafkaServer {
  com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true;
  ${scramModule} username="scram" password="2" user_ignored="x";
  ${plainModule} username="plain" password="3" user_own="4";
};
KafkaClient { ${plainModule} username="client" password="5"; };`;

test("a listener's own section of a JAAS file takes precedence", () => {
  const scramSecret = { username: "scram", password: "2" };
  expect(read(jaasFile(file))).toEqual([
    {
      mechanism: "PLAIN",
      passwords: new Map([["own", "4"]]),
      nodeSecret: { username: "plain", password: "3" },
    },
    { mechanism: "SCRAM-SHA-256", nodeSecret: scramSecret },
    { mechanism: "SCRAM-SHA-512", nodeSecret: scramSecret },
  ]);
  expect(read(jaasFile(file.replace("outside.", "inside.")))[0]).toEqual({
    mechanism: "PLAIN",
    passwords: new Map([["general", "1"]]),
    nodeSecret: null,
  });
});

test("sasl.jaas.config takes precedence over the file", () => {
  const inline = { "PLAIN.sasl.jaas.config": `${plainModule} user_inline="6";` };
  expect(read({ ...jaasFile(file), ...inline })).toMatchObject([
    { passwords: new Map([["inline", "6"]]) },
    { nodeSecret: { username: "scram" } },
    { nodeSecret: { username: "scram" } },
  ]);
});

test("as in Kafka, a sasl.jaas.config without a prefix does not hide the file", () => {
  const ofClient = { "sasl.jaas.config": `${plainModule} username="app" password="7";` };
  expect(read({ ...jaasFile(file), ...ofClient })).toEqual(read(jaasFile(file)));
});

test("a JAAS file may have a byte order mark", () => {
  expect(read(jaasFile(Buffer.from(`\uFEFF${file}`, "utf16le")))).toEqual(read(jaasFile(file)));
});

test("an unusable JAAS file is named in the error", () => {
  expect(() => read(jaasFile(Buffer.from("ü", "latin1")))).toThrow("jaas.conf is not UTF-8 text");
  expect(() => read({ "sordini.sasl.jaas.file": "/missing" })).toThrow(
    "The JAAS file /missing cannot be read (ENOENT): check sordini.sasl.jaas.file.",
  );
  expect(() => read(jaasFile("KafkaClient {};"))).toThrow("needs a section named KafkaServer");
  expect(() => read(jaasFile("KafkaServer {\n}"))).toThrow('expected ";" at line 2, column 2');
});

test("a node logs in with the mechanism that is set for its target, or else the first", () => {
  const given = { ...jaasFile(file), "sasl.mechanism.controller.protocol": "SCRAM-SHA-512" };
  expect(nodeSaslOptions(settingsFrom(given), "controller")).toEqual({
    mechanism: "scram-sha-512",
    username: "scram",
    password: "2",
  });
  expect(nodeSaslOptions(settingsFrom(given), "broker")).toMatchObject({ mechanism: "plain" });
});

test("a node cannot log in without a secret, or with a token", () => {
  expect(() => nodeSaslOptions(settingsFrom({}), "broker")).toThrow("set sasl.jaas.config");
  const withToken = settingsFrom({ "sasl.mechanism.inter.broker.protocol": "OAUTHBEARER" });
  expect(() => nodeSaslOptions(withToken, "broker")).toThrow("cannot obtain a token");
});
