// These functions tell the user of `sordini dev` how to connect.

import { join } from "node:path";
import { cli, cliFlags, shellQuote } from "@sordini/base/commands";
import { setVariableLine } from "@sordini/platform";
import { writeFileAtomically } from "@sordini/security/atomic-file";
import { formatProperties } from "@sordini/server-config/properties";
import type { Cluster } from "@sordini/testing";

/** Returns the lines that explain how to open the console and the schema registry. */
export function consoleInstructions(
  cluster: Cluster,
  { secure }: { readonly secure?: boolean },
): string[] {
  const url = `console    ${cluster.nodes[0]?.httpUrl} (also the URL of the schema registry)`;
  if (secure !== true) return [url];
  const { admin, directory, caFile } = cluster.security;
  return [
    url,
    `login      ${admin.name}, with the password in ${join(directory, "admin.password")}`,
    `           Your browser warns about the certificate unless it trusts ${caFile}`,
  ];
}

/** Returns the lines that explain how to connect to a cluster without TLS or logins. */
export function plainInstructions({ bootstrap }: Cluster): string[] {
  return [
    "Any Kafka client, such as kafkajs or kcat, can connect to these addresses.",
    "In another terminal:",
    `  ${setVariableLine({ name: "SORDINI_BOOTSTRAP", value: bootstrap })}`,
  ];
}

/** Writes the super user's settings for each kind of client, so that no password is printed. */
export function writeClientFiles(cluster: Cluster): void {
  const files = {
    "sdk.json": JSON.stringify(cluster.clientOptions, null, 2),
    "kafkajs.json": JSON.stringify(cluster.kafkajsOptions, null, 2),
    "client.properties": formatProperties(cluster.javaProperties).trimEnd(),
    "kcat.conf": kcatConfigText(cluster.librdkafkaProperties),
  };
  for (const [name, text] of Object.entries(files)) {
    writeFileAtomically(join(cluster.security.directory, name), `${text}\n`, { isSecret: true });
  }
}

/** Returns the lines that explain how to connect with the files from `writeClientFiles`. */
export function secureInstructions({ bootstrap, security }: Cluster): string[] {
  const path = (name: string): string => join(security.directory, name);
  const json = (name: string): string => `JSON.parse(readFileSync(${JSON.stringify(path(name))}))`;
  const commandConfig = { "command-config": path("client.properties") };
  const [broker] = bootstrap.split(",");
  const javaFlags = cliFlags({ "bootstrap-server": broker, ...commandConfig });
  return [
    `Clients need TLS and a login. These connect as the super user ${security.admin.name}:`,
    `  SDK      new Client(${json("sdk.json")})`,
    `  kafkajs  new Kafka(${json("kafkajs.json")})`,
    `  Java     kafka-topics.sh --list ${javaFlags}`,
    `  kcat     kcat -L -F ${shellQuote(path("kcat.conf"))}`,
    "Other clients can use ca.crt and admin.password in that directory, with SCRAM or PLAIN.",
    "",
    "In another terminal:",
    `  npx ${cli("profile set", ["dev"], commandConfig)}`,
    `  ${setVariableLine({ name: "SORDINI_PROFILE", value: "dev" })}`,
  ];
}

/** Unlike Java, kcat does not interpret backslashes. */
function kcatConfigText(properties: Readonly<Record<string, string>>): string {
  return Object.entries(properties)
    .map(([key, value]) => `${key}=${value}`)
    .join("\n");
}
