import { parseList } from "@sordini/configs";
import { ConfigError } from "../given-settings.ts";
import type { Property } from "../properties.ts";
import { findConfigFile } from "./bitnami-files.ts";
import {
  type ConventionInput,
  type Convention,
  derived,
  type MountedFiles,
  type Variables,
} from "./convention.ts";

interface Login {
  readonly user: string;
  readonly password: string;
}

/** The variables of one kind of login. */
interface LoginVariables {
  readonly user: string;
  readonly password: string;
  readonly defaultUser: string;
}

// Bitnami's image also has a default password. Everyone knows it, so it never applies here.
const clientVariables: LoginVariables = {
  user: "KAFKA_CLIENT_USERS",
  password: "KAFKA_CLIENT_PASSWORDS",
  defaultUser: "user",
};
const brokerVariables: LoginVariables = {
  user: "KAFKA_INTER_BROKER_USER",
  password: "KAFKA_INTER_BROKER_PASSWORD",
  defaultUser: "user",
};
const controllerVariables: LoginVariables = {
  user: "KAFKA_CONTROLLER_USER",
  password: "KAFKA_CONTROLLER_PASSWORD",
  defaultUser: "controller_user",
};

const mechanismsKey = "sasl.enabled.mechanisms";
const defaultMechanisms = "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512";

/** Bitnami's SASL settings. They apply if one of its users or its JAAS file exists. */
export const bitnamiSasl: Convention = {
  variables: /^KAFKA_(CLIENT_(USERS|PASSWORDS)|(INTER_BROKER|CONTROLLER)_(USER|PASSWORD))$/,
  translate(input) {
    const { variables, setting } = input;
    const clients = clientsOf(variables);
    const broker = loginOf(brokerVariables, variables);
    const controller = loginOf(controllerVariables, variables);
    const jaasFile = findConfigFile(input, "kafka_jaas.conf");
    if (clients.length === 0 && !broker && !controller && !jaasFile) return [];

    const properties = [...scramUsersOf(clients, input), ...controllerMechanismOf(input)];
    if (setting(mechanismsKey) === undefined) {
      const mechanisms = { key: mechanismsKey, value: defaultMechanisms };
      properties.push(derived("Bitnami's default", mechanisms));
    }
    // As in Bitnami's image, a mounted JAAS file replaces the entries for the variables.
    if (jaasFile !== undefined) {
      return [...properties, derived(jaasFile, { key: "sordini.sasl.jaas.file", value: jaasFile })];
    }
    return [
      ...properties,
      ...brokerJaasOf(broker, clients),
      ...controllerJaasOf(controller, input),
    ];
  },
};

/**
 * Returns whether the property names the JAAS file that Bitnami's image would generate from the
 * variables or copy from its other directory. The derived settings take the place of that file.
 */
export function namesGeneratedJaasFile({ key, value }: Property, files: MountedFiles): boolean {
  const generated = /^\/opt\/bitnami\/kafka\/conf(ig)?\/kafka_jaas\.conf$/;
  return key === "sordini.sasl.jaas.file" && generated.test(value) && !files.exists(value);
}

function loginOf(names: LoginVariables, variables: Variables): Login | undefined {
  const user = variables[names.user];
  const password = variables[names.password];
  if (password !== undefined) return { user: user ?? names.defaultUser, password };
  if (user === undefined) return undefined;
  throw new ConfigError(`${names.user} needs ${names.password}: there is no default password.`);
}

/** Bitnami's image splits both lists at commas, semicolons and white space. */
function clientsOf(variables: Variables): Login[] {
  const lists = loginOf(clientVariables, variables);
  const users = lists?.user.match(/[^,;\s]+/g) ?? [];
  const passwords = lists?.password.match(/[^,;\s]+/g) ?? [];
  if (users.length !== passwords.length) {
    throw new ConfigError(
      `KAFKA_CLIENT_USERS has ${users.length} entries and KAFKA_CLIENT_PASSWORDS has ` +
        `${passwords.length}. Give each user one password without commas, semicolons or spaces.`,
    );
  }
  if (users.some((user) => user.includes(":"))) {
    throw new ConfigError("A name in KAFKA_CLIENT_USERS contains a colon. Choose another name.");
  }
  return users.map((user, index) => ({ user, password: passwords[index] as string }));
}

/** The controllers store the SCRAM users when the cluster starts for the first time. */
function scramUsersOf(clients: readonly Login[], { setting }: ConventionInput): Property[] {
  const mechanisms = setting(mechanismsKey)?.value ?? defaultMechanisms;
  if (clients.length === 0 || !/SCRAM/i.test(mechanisms)) return [];
  const key = "sordini.initial.users";
  const direct = setting(key);
  if (direct !== undefined) {
    throw new ConfigError(
      `KAFKA_CLIENT_USERS conflicts with ${direct.source}. Set only one of them.`,
    );
  }
  const value = clients.map(({ user, password }) => `${user}:${password}`).join(",");
  return [derived(clientVariables.user, { key, value })];
}

/** A controller listener offers only the mechanism with which the nodes log in to it. */
function controllerMechanismOf(input: ConventionInput): Property[] {
  const mechanism = input.setting("sasl.mechanism.controller.protocol");
  if (mechanism === undefined) return [];
  return controllerPrefixesOf(input).map((prefix) =>
    derived(mechanism.source, { key: prefix + mechanismsKey, value: mechanism.value }),
  );
}

/** One entry serves all listeners, because a client-only listener rejects the nodes' login. */
function brokerJaasOf(broker: Login | undefined, clients: readonly Login[]): Property[] {
  if (broker === undefined && clients.length === 0) return [];
  const source = clients.length > 0 ? clientVariables.user : brokerVariables.password;
  return [derived(source, { key: "sasl.jaas.config", value: jaasEntry(broker, clients) })];
}

function controllerJaasOf(controller: Login | undefined, input: ConventionInput): Property[] {
  if (controller === undefined) return [];
  const value = jaasEntry(controller, []);
  return controllerPrefixesOf(input).map((prefix) =>
    derived(controllerVariables.password, { key: `${prefix}sasl.jaas.config`, value }),
  );
}

function controllerPrefixesOf({ setting }: ConventionInput): string[] {
  const names = parseList(setting("controller.listener.names")?.value ?? "CONTROLLER");
  return names.map((name) => `listener.name.${name.toLowerCase()}.`);
}

/** Nodes also use the `username` and `password` of a PLAIN entry to log in with SCRAM. */
function jaasEntry(node: Login | undefined, clients: readonly Login[]): string {
  const options = clients.map(
    ({ user, password }) => `${quote(`user_${user}`)}=${quote(password)}`,
  );
  if (node) options.push(`username=${quote(node.user)}`, `password=${quote(node.password)}`);
  return `org.apache.kafka.common.security.plain.PlainLoginModule required ${options.join(" ")};`;
}

function quote(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;
}
