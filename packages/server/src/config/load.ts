import { assert, nearestNames } from "@sordini/base";
import {
  acceptedConfigs,
  type ConfigDefinition,
  type ConfigType,
  ignoredKeys,
  integer,
  type ListenerEndpoint,
  parseListeners,
  parseProtocols,
  parseVoters,
  refusedKeys,
  sameByOtherName,
  serverConfigs,
  type Voter,
} from "@sordini/configs";
import {
  ListenerConflict,
  type Listeners,
  type ListenerSettings,
  resolveListeners,
} from "./listeners.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

/** A setting is wrong: the message names place, key, value and what would be right. */
export class ConfigError extends Error {
  override readonly name = "ConfigError";
}

export interface LoadedConfig {
  readonly config: ServerConfig;
  readonly notices: readonly Notice[];
}

/** A sentence about a key that is unknown (warn) or makes no difference (info), once each. */
export interface Notice {
  readonly level: "warn" | "info";
  readonly text: string;
}

/**
 * Makes typed settings of properties; where a key is given twice the later property wins, so pass
 * the file first, then the environment, then overrides. Throws ConfigError.
 */
export function loadConfig(properties: readonly Property[]): LoadedConfig {
  const given = new Map<string, Property>();
  for (const property of properties) {
    refuseWhatCannotBe(property);
    if (property.value.trim() !== "" || !mayBeEmpty(property.key)) {
      given.set(property.key, property);
    }
  }
  const notices = [...given.values()].flatMap(({ key, source }) => {
    const notice = noticeOf(key);
    return notice === null ? [] : [{ ...notice, text: `${source}: ${notice.text}` }];
  });
  const config = new Settings(given).toServerConfig();
  const strayed = strayedVoterOf(config);
  if (strayed !== null) notices.push({ level: "warn", text: strayed });
  return { config, notices };
}

/** This node among the voters, where it does not listen: others would wait for it in vain. */
function strayedVoterOf({ voters, nodeId, controllerListeners }: ServerConfig): string | null {
  const own = voters.find((voter) => voter.nodeId === nodeId);
  const places = controllerListeners.flatMap(({ port, advertised }) => [port, advertised?.port]);
  if (own === undefined || places.length === 0) return null;
  if (places.includes(0) || places.includes(own.port)) return null;
  const listeners = controllerListeners.map(({ name, port }) => `${name} on ${port}`);
  return (
    `controller.quorum.voters: voter ${nodeId} is this node, on port ${own.port}, where it does ` +
    `not listen as a controller (${listeners.join(", ")}): right only where something in between ` +
    "forwards that port"
  );
}

/** A variable that a compose file passes on and nobody set asks for nothing. */
function mayBeEmpty(key: string): boolean {
  return serverConfigs.get(key)?.fallback === null;
}

function refuseWhatCannotBe({ key, value, source }: Property): void {
  const text = value.trim();
  const refused = refusedKeys.find((rule) => rule.key.test(key) && rule.when(text));
  if (refused !== undefined) throw new ConfigError(`${source}: ${key}=${text}: ${refused.advice}`);
}

const knownKeys: ReadonlySet<string> = new Set(
  [...serverConfigs.values()].flatMap(({ key, aliases }) => [key, ...(aliases ?? []).map(keyOf)]),
);
const keysWithoutEffect = new Set(Object.values(acceptedConfigs).map(({ brokerKey }) => brokerKey));

function noticeOf(key: string): Notice | null {
  const isKnown = knownKeys.has(key);
  const isForeign = [...refusedKeys.map(keyOf), ...ignoredKeys].some((known) => known.test(key));
  if (keysWithoutEffect.has(key) || (isForeign && !isKnown)) {
    return { level: "info", text: `${key} makes no difference here and is ignored` };
  }
  if (isKnown) return null;
  const near = sameByOtherName("broker", key) ?? nearestNames(key, [...knownKeys]);
  const hint = near.length > 0 ? `: did you mean ${near.join(" or ")}?` : "";
  return { level: "warn", text: `unknown key ${key}${hint}` };
}

function keyOf<K>({ key }: { readonly key: K }): K {
  return key;
}

/** The value in force of a key, with its place for messages. */
interface Setting extends Property {
  /** What the text means, as the key's type has it. */
  readonly typed: unknown;
}

const groupsReplicas = "offsets.topic.replication.factor";

class Settings {
  readonly #given: ReadonlyMap<string, Property>;

  constructor(given: ReadonlyMap<string, Property>) {
    this.#given = given;
    for (const definition of serverConfigs.values()) this.#resolve(definition);
  }

  toServerConfig(): ServerConfig {
    const roles = this.#list("process.roles");
    const isBroker = roles.includes("broker");
    const isController = roles.includes("controller");
    const nodeId = this.#number("node.id");
    const voters = this.#voters();
    const ownVoter = voters.find((voter) => voter.nodeId === nodeId);
    if (isController && ownVoter === undefined) {
      const ids = voters.map((voter) => voter.nodeId).join(", ");
      throw this.#error("controller.quorum.voters", `node.id ${nodeId} among the voters (${ids})`);
    }
    const controllerPort = isController ? (ownVoter?.port ?? null) : null;
    const settings = new Map(
      [...serverConfigs.keys()].flatMap((key) => {
        const found = this.#find(key);
        return found === null || found.source === "default" ? [] : [[key, found.value] as const];
      }),
    );
    // Whoever is a cluster of its own would wait for others in vain.
    const isAlone = isBroker && isController && voters.length === 1;
    if (isAlone && !settings.has(groupsReplicas)) settings.set(groupsReplicas, "1");
    const config: ServerConfig = {
      isBroker,
      isController,
      nodeId,
      clusterId: this.#optional("sordini.cluster.id"),
      voters,
      ...this.#listeners({
        ...{ isBroker, isController, controllerPort },
        voterHosts: voters.map(({ host }) => host),
        ownVoterHost: ownVoter?.host ?? null,
      }),
      logDirectory: this.#text("log.dirs"),
      metadataDirectory: this.#optional("metadata.log.dir"),
      rack: this.#optional("broker.rack"),
      number: (key) => this.#number(key),
      boolean: (key) => this.#typed(key) === true,
      text: (key) => this.#text(key),
      settings,
    };
    this.#checkTogether(config);
    return config;
  }

  #voters(): Voter[] {
    const ofKafka4 = this.#given.get("controller.quorum.bootstrap.servers");
    if (ofKafka4 !== undefined && !this.#given.has("controller.quorum.voters")) {
      const wanted = "controller.quorum.voters=1@host:port,..., the same list on every node";
      const why = "is not supported yet: name the controllers with their ids";
      throw new ConfigError(`${ofKafka4.source}: ${ofKafka4.key} ${why}, ${wanted}`);
    }
    return this.#parsed("controller.quorum.voters", parseVoters);
  }

  #listeners(
    roles: Pick<
      ListenerSettings,
      "isBroker" | "isController" | "controllerPort" | "voterHosts" | "ownVoterHost"
    >,
  ): Listeners {
    const parsed = (key: string): ListenerEndpoint[] | null =>
      this.#optional(key) === null ? null : this.#parsed(key, parseListeners);
    const protocols = "listener.security.protocol.map";
    try {
      return resolveListeners({
        ...roles,
        listeners: parsed("listeners"),
        advertised: parsed("advertised.listeners"),
        controllerNames: listenerNames(this.#text("controller.listener.names")),
        interBrokerName: this.#optional("inter.broker.listener.name")?.toUpperCase() ?? null,
        protocols:
          this.#optional(protocols) === null ? null : this.#parsed(protocols, parseProtocols),
      });
    } catch (error) {
      if (!(error instanceof ListenerConflict)) throw error;
      throw this.#error(error.key, error.message);
    }
  }

  // What no single key can show.
  #checkTogether(config: ServerConfig): void {
    if (
      config.number("broker.heartbeat.interval.ms") * 2 >
      config.number("broker.session.timeout.ms")
    ) {
      throw this.#error(
        "broker.heartbeat.interval.ms",
        "at most half of broker.session.timeout.ms",
      );
    }
    const heartbeatMs = config.number("sordini.controller.heartbeat.interval.ms");
    if (heartbeatMs * 2 > config.number("controller.quorum.election.timeout.ms")) {
      throw this.#error(
        "controller.quorum.election.timeout.ms",
        `at least twice sordini.controller.heartbeat.interval.ms (${heartbeatMs})`,
      );
    }
    const flush = ["log.flush.interval.messages", "log.flush.interval.ms"].find((key) =>
      config.settings.has(key),
    );
    if (flush !== undefined && config.text("sordini.log.durability") === "page-cache") {
      throw this.#error(flush, "no such key beside sordini.log.durability=page-cache, only fsync");
    }
  }

  #find(key: string): Setting | null {
    const definition = serverConfigs.get(key);
    if (definition === undefined) throw new Error(`no such setting: ${key}`);
    return this.#resolve(definition);
  }

  #resolve(definition: ConfigDefinition): Setting | null {
    const { key, type, fallback, aliases = [] } = definition;
    const direct = this.#given.get(key);
    if (direct !== undefined) {
      for (const alias of aliases) if (alias.mustAgree === true) this.#agree(direct, alias.key);
      return checked(definition, direct);
    }
    for (const alias of aliases) {
      const property = this.#given.get(alias.key);
      if (property !== undefined) return checked(definition, property, alias.factor);
    }
    if (fallback === null) return null;
    const byDefault = type.check(fallback);
    assert("value" in byDefault, `the default ${fallback} of ${key} is not allowed`);
    return { key, value: fallback, source: "default", typed: byDefault.value };
  }

  #agree(direct: Property, aliasKey: string): void {
    const alias = this.#given.get(aliasKey);
    if (alias === undefined || alias.value.trim() === direct.value.trim()) return;
    const where = `${alias.source}: ${alias.key}=${alias.value}`;
    const why = `${direct.key}=${direct.value} (${direct.source}) means the same: set one of them`;
    throw new ConfigError(`${where}: ${why}`);
  }

  #optional(key: string): string | null {
    return this.#find(key)?.value ?? null;
  }

  #text(key: string): string {
    const found = this.#find(key);
    if (found === null) throw new ConfigError(`${key} is not set: ${docOf(key)}`);
    return found.value;
  }

  #typed(key: string): unknown {
    const found = this.#find(key);
    if (found === null) throw new ConfigError(`${key} is not set: ${docOf(key)}`);
    return found.typed;
  }

  #number(key: string): number {
    return this.#typed(key) as number;
  }

  #list(key: string): string[] {
    return this.#text(key)
      .split(",")
      .map((item) => item.trim());
  }

  #parsed<T>(key: string, parse: (text: string) => T): T {
    const text = this.#text(key);
    try {
      return parse(text);
    } catch (error) {
      throw this.#error(key, (error as Error).message);
    }
  }

  #error(key: string, allowed: string): ConfigError {
    const found = this.#find(key);
    if (found === null) return new ConfigError(`${key} is not set; allowed: ${allowed}`);
    return configError(found, allowed);
  }
}

function listenerNames(text: string): string[] {
  return text.split(",").map((name) => name.trim().toUpperCase());
}

const anyInt = integer("int", { min: -0x8000_0000, max: 0x7fff_ffff });

/** What is not positive means the same in every unit. */
function checked({ type }: ConfigDefinition, property: Property, factor = 1): Setting {
  const text = property.value.trim();
  const count = factor === 1 ? 0 : typedOf(property, anyInt, text);
  const value = count > 0 ? String(count * factor) : text;
  return { ...property, value, typed: typedOf(property, type, value) };
}

function typedOf<T>({ key, value, source }: Property, { check }: ConfigType<T>, text: string): T {
  const result = check(text);
  if ("value" in result) return result.value;
  throw new ConfigError(`${source}: ${key}=${value.trim()} ${result.wrong}`);
}

function configError({ key, value, source }: Property, allowed: string): ConfigError {
  return new ConfigError(`${source}: ${key}=${value} is not valid; allowed: ${allowed}`);
}

function docOf(key: string): string {
  return serverConfigs.get(key)?.doc ?? "";
}
