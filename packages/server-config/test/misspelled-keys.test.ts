import { expect, test } from "vitest";
import { environmentProperties } from "../src/environment.ts";
import { loadConfig } from "../src/load.ts";
import { parseProperties } from "../src/properties.ts";

const broker = `
node.id=4
process.roles=broker
log.dirs=/data
controller.quorum.voters=1@127.0.0.1:9093
listeners=INTERNAL://a:1,SSL_HOST://a:2,APPS1://a:3
listener.security.protocol.map=INTERNAL:SSL,SSL_HOST:SSL,APPS1:SASL_SSL,APPS2:SSL,CONTROLLER:SSL
`;

/** A line that starts with a capital letter and has no dot in its key is a variable. */
function load(line: string) {
  const [, variable, value] = /^([A-Z_]+)=(.*)$/.exec(line) ?? [];
  if (variable === undefined) return loadConfig(parseProperties(broker + line, "file"));
  const variables = environmentProperties({ [variable]: value });
  return loadConfig([...parseProperties(broker, "file"), ...variables]);
}

test.each([
  ["ssl.clientauth=required", "ssl.client.auth"],
  ["ssl.cleint.auth=required", "ssl.client.auth"],
  ["ssl.client-auth=required", "ssl.client.auth"],
  ["SSL.Client.Auth=required", "ssl.client.auth"],
  ["ssl.auth.client=required", "ssl.client.auth"],
  ["ssl.client.auth=none\nssl.clientauth=required", "ssl.client.auth"],
  ["authoriser.classname=x", "authorizer.class.name"],
  ["authorizer.class=x", "authorizer.class.name"],
  ["listener=PLAINTEXT://127.0.0.1:9092", "listeners"],
  ["sasl.enabled.mechanism=SCRAM-SHA-512", "sasl.enabled.mechanisms"],
  ["sordini.node.authentification=strict", "sordini.node.authentication"],
  ["sordini.http.console.enabled=false", "sordini.http.console.enable"],
  ["max.connection.per.ip=0", "max.connections.per.ip"],
  ["listener.name.internal.ssl.clientauth=required", "listener.name.internal.ssl.client.auth"],
  ["listener.name.INTERNAL.ssl.client.auth=required", "listener.name.internal.ssl.client.auth"],
  ["listener.name.intrenal.ssl.client.auth=required", "listener.name.internal.ssl.client.auth"],
  ["listener.internal.ssl.client.auth=required", "listener.name.internal.ssl.client.auth"],
  ["listeners.name.internal.ssl.client.auth=required", "listener.name.internal.ssl.client.auth"],
  ["listener.name.apps1.plain.ssl.client.auth=required", "listener.name.apps1.ssl.client.auth"],
  [
    "listener.name.apps1.oauthbearer.sasl.oauthbearer.expected.isuer=x",
    "listener.name.apps1.oauthbearer.sasl.oauthbearer.expected.issuer",
  ],
  [
    "ssl.client.auth=required\nlistener.name.apps1.ssl.clientauth=required",
    "listener.name.apps1.ssl.client.auth",
  ],
  ["KAFKA_SSL_CLIENTAUTH=required", "ssl.client.auth"],
  ["KAFKA_CFG_AUTHORIZER_CLASSNAME=x", "authorizer.class.name"],
  ["KAFKA_SECURITY_PROTOCOL_MAP=A:SSL", "listener.security.protocol.map"],
  ["SORDINI_AUTHORIZER_CLASS_NAME=x", "authorizer.class.name"],
  ["KAFKA_HTTP_AUTHENTICATION=basic", "sordini.http.authentication"],
  [
    "KAFKA_LISTENER_NAME_SSL_HOST_SSL_CLIENT_AUTH=required",
    "listener.name.ssl_host.ssl.client.auth",
  ],
])("%s stops the start", (line, intended) => {
  expect(() => load(line)).toThrow(`did you mean ${intended}?`);
});

test("the error explains how a variable spells a listener's name, and shows no value", () => {
  const start = () => load("KAFKA_LISTENER_NAME_SSL_HOST_SSL_TRUSTSTORE_LOCATION=planted");
  expect(start).toThrow('write "__" for an underscore');
  expect(start).not.toThrow("planted");
});

test.each([
  // Ignoring these leaves the node no more open than their author meant.
  "ssl.clientauth=none",
  "ssl.clientauth=",
  "ssl.client.auth=required\nssl.clientauth=REQUIRED",
  "super.user=User:admin",
  "allow.everyone.if.no.acls.found=true",
  "num.partitons=3",
  // These apply to the listeners of other nodes.
  "listener.name.external.ssl.client.auth=required",
  "listener.name.apps2.ssl.client.auth=required",
  // Clients, Confluent's services and public Compose files have these.
  "ssl.enabled.mechanisms=PLAIN,SSL",
  "sasl.mechanisms=PLAIN",
  "security.protocol=SASL_SSL",
  "ssl.protocol=TLSv1.3",
  "ssl.client.authentication=REQUIRED",
  "ssl.truststore.filename=ca.jks",
  "confluent.metadata.server.ssl.client.auth=required",
  "confluent.http.server.listeners=http://:8090",
  "kafka.rest.ssl.client.auth=true",
  "KAFKA_TLS_CLIENT_AUTH=required",
  "KAFKA_INTER_BROKER_PROTOCOL=SASL_SSL",
  "KAFKA_ADVERTISED_LISTENER=INTERNAL://a:1",
])("%s does not stop the start", (line) => {
  expect(() => load(line)).not.toThrow();
});
