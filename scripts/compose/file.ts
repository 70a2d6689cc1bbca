import { readFileSync } from "node:fs";
import { parse } from "yaml";

// This module reads the subset of the compose format that this repository uses. Any other key is an
// error, so that it cannot be ignored silently.

export interface ComposeService {
  readonly name: string;
  readonly image: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly ports: readonly PublishedPort[];
  readonly volumes: readonly Mount[];
  readonly dependsOn: readonly Dependency[];
  readonly healthcheck: Healthcheck;
  readonly stopGraceMs: number;
}

export interface PublishedPort {
  /** The host address to which the port is bound. */
  readonly host: string;
  readonly hostPort: number;
  readonly containerPort: number;
}

export interface Mount {
  readonly volume: string;
  readonly target: string;
}

export interface Dependency {
  readonly service: string;
  readonly condition: string;
}

export interface Healthcheck {
  /** The command, without Docker's leading `CMD`. */
  readonly command: readonly string[];
}

export interface ComposeFile {
  readonly services: readonly ComposeService[];
  readonly volumes: readonly string[];
}

/** Returns the published ports that Kafka's clients and the SDK connect to. */
export function clientPortsOf({ ports, environment }: ComposeService): PublishedPort[] {
  const httpListeners = (environment["SORDINI_HTTP_LISTENERS"] ?? "").split(",");
  return ports.filter(
    ({ containerPort }) => !httpListeners.some((url) => url.endsWith(`:${containerPort}`)),
  );
}

type Fields = Readonly<Record<string, unknown>>;

const serviceKeys = [
  "build",
  "cap_drop",
  "depends_on",
  "environment",
  "healthcheck",
  "image",
  "init",
  "ports",
  "pull_policy",
  "read_only",
  "restart",
  "security_opt",
  "stop_grace_period",
  "volumes",
];

/**
 * Reads the services that start without a profile. Throws an Error that names any missing or
 * unsupported key.
 */
export function readComposeFile(path: string): ComposeFile {
  const file = parse(readFileSync(path, "utf8"), { merge: true }) as Fields;
  const unknown = Object.keys(file).find((key) => !/^(name|services|volumes|x-.*)$/.test(key));
  if (unknown !== undefined) throw new Error(`${path}: ${unknown} is not supported`);
  const services = Object.entries(file["services"] as Record<string, Fields>)
    .filter(([, fields]) => !("profiles" in fields))
    .map(([name, fields]) => {
      try {
        return readService(name, fields);
      } catch (error) {
        throw new Error(`${path}: ${name}: ${(error as Error).message}`, { cause: error });
      }
    });
  return { services, volumes: Object.keys(file["volumes"] ?? {}) };
}

function readService(name: string, fields: Fields): ComposeService {
  const unknown = Object.keys(fields).find((key) => !serviceKeys.includes(key));
  if (unknown !== undefined) throw new Error(`${unknown} is not supported`);
  return {
    name,
    image: text(fields, "image"),
    environment: readEnvironment((fields["environment"] ?? {}) as Fields),
    ports: ((fields["ports"] ?? []) as readonly string[]).map(readPort),
    volumes: ((fields["volumes"] ?? []) as readonly string[]).map(readMount),
    dependsOn: Object.entries((fields["depends_on"] ?? {}) as Record<string, Fields>).map(
      ([service, each]) => ({ service, condition: text(each, "condition") }),
    ),
    healthcheck: readHealthcheck((fields["healthcheck"] ?? {}) as Fields),
    stopGraceMs: durationMs(text(fields, "stop_grace_period")),
  };
}

/** Requires string values, because YAML may reformat unquoted numbers and booleans. */
function readEnvironment(fields: Fields): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.keys(fields).map((key) => [key, text(fields, key)]));
}

function readPort(port: string): PublishedPort {
  const match = /^(?:([\d.]+):)?(\d+):(\d+)$/.exec(port);
  if (match === null) throw new Error(`ports: [HOST:]PORT:PORT, found ${port}`);
  const [, host = "0.0.0.0", hostPort, containerPort] = match;
  return { host, hostPort: Number(hostPort), containerPort: Number(containerPort) };
}

function readMount(mount: string): Mount {
  const match = /^([\w-]+):(\/[^:]+)$/.exec(mount);
  if (match === null) throw new Error(`volumes: NAME:/path, found ${mount}`);
  return { volume: match[1] as string, target: match[2] as string };
}

function readHealthcheck(fields: Fields): Healthcheck {
  const [kind, ...command] = (fields["test"] ?? []) as readonly string[];
  if (kind !== "CMD") throw new Error(`healthcheck.test: ["CMD", ...], found ${String(kind)}`);
  return { command };
}

function durationMs(text: string): number {
  const match = /^(\d+)(ms|s|m)$/.exec(text);
  if (match === null) throw new Error(`a duration such as 500ms, 2s or 1m, found ${text}`);
  const unitMs = { ms: 1, s: 1000, m: 60_000 }[match[2] as "ms" | "s" | "m"];
  return Number(match[1]) * unitMs;
}

function text(fields: Fields, key: string): string {
  const value = fields[key];
  if (typeof value !== "string")
    throw new Error(`${key}: expected a string, found ${String(value)}`);
  return value;
}
