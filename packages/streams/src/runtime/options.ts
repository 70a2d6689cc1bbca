import { nearestNames, quoted } from "@sordini/base";
import type { ClientLogger, LogMethod } from "@sordini/client";
import { invalidOption } from "../errors.ts";
import { formatValue } from "../operators/checks.ts";
import { parseAdvertised } from "../queries/address.ts";
import type { StartOptions, ViewOptions } from "../types/app.ts";

interface Rule {
  /** Completes the sentence "The option must be ...". */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
  /** The rules for the fields of an object. */
  readonly fields?: Rules;
}

type Rules = Readonly<Record<string, Rule>>;

const text: Rule = {
  expected: "a string that is not empty",
  accepts: (value) => typeof value === "string" && value !== "",
};

const startRules: Readonly<Record<keyof StartOptions, Rule>> = {
  stateDir: text,
  from: oneOf(["earliest", "latest"]),
  commitIntervalMs: integer(1),
  standby: oneOf([true, false]),
  cacheBytes: integer(0),
  replicationFactor: integer(1, 32_767),
  idleMs: integer(0),
  deadLetter: {
    expected: "a topic name or { name }",
    accepts: (value) => text.accepts(isObject(value) ? value.name : value),
  },
  queries: object({
    host: text,
    port: integer(0, 65_535),
    advertised: {
      expected: "the host:port at which other instances reach this one",
      accepts: (value) => typeof value === "string" && parseAdvertised(value) !== null,
    },
    timeoutMs: integer(1, 2 ** 31 - 1),
  }),
  producer: object({
    compression: oneOf(["none", "gzip", "snappy", "lz4", "zstd"]),
    batchBytes: integer(1, 32 << 20),
    bufferBytes: integer(1),
  }),
  onRestore: { expected: "a function", accepts: (value) => typeof value === "function" },
  logger: {
    expected: "an object with debug, info and warn methods",
    accepts: (value) =>
      isObject(value) && ["debug", "info", "warn"].every((key) => typeof value[key] === "function"),
  },
};

const viewRules: Readonly<Record<keyof ViewOptions, Rule>> = {
  stateDir: startRules.stateDir,
  cacheBytes: startRules.cacheBytes,
  signal: { expected: "an AbortSignal", accepts: (value) => value instanceof AbortSignal },
  onRestore: startRules.onRestore,
  logger: startRules.logger,
};

/** Throws INVALID_OPTION for an option that is missing, unknown or invalid. */
export function checkStartArguments(client: unknown, options: StartOptions): void {
  if (!isObject(client) || typeof client.consumer !== "function") {
    throw invalidOption(
      'start takes a Client first. Example: start(client, { stateDir: "state" })',
    );
  }
  if (!isObject(options) || options.stateDir === undefined) {
    throw invalidOption('stateDir is required. Example: start(client, { stateDir: "state" })');
  }
  checkFields(options, startRules, "");
}

export function checkViewArguments(client: unknown, options: ViewOptions): void {
  if (!isObject(client) || typeof client.consumer !== "function") {
    throw invalidOption('view takes a Client first. Example: view(client, "counts")');
  }
  if (!isObject(options))
    throw invalidOption(`The options must be an object, got ${formatValue(options)}`);
  checkFields(options, viewRules, "");
}

export function checkCloseOptions(options: unknown): void {
  if (!isObject(options))
    throw invalidOption(`close takes { timeoutMs }, got ${formatValue(options)}`);
  checkFields(options, { timeoutMs: integer(0) }, "");
}

/** Wraps a logger so that it cannot stop the app, as the client does with its own. */
export function guardedLogger(logger: ClientLogger): ClientLogger {
  const guarded = (level: keyof ClientLogger): LogMethod => {
    return (fields, message) => {
      try {
        logger[level](fields, message);
      } catch {
        // There is nowhere else to report that logging has failed.
      }
    };
  };
  return { debug: guarded("debug"), info: guarded("info"), warn: guarded("warn") };
}

function checkFields(options: object, rules: Rules, prefix: string): void {
  for (const [name, value] of Object.entries(options)) {
    const rule = Object.hasOwn(rules, name) ? rules[name] : undefined;
    if (rule === undefined) {
      const known = Object.keys(rules);
      const [nearest] = nearestNames(name, known);
      const hint = nearest === undefined ? "" : ` (did you mean ${nearest}?)`;
      const subject = `Unknown option ${quoted(prefix + name)}${hint}`;
      throw invalidOption(`${subject}. Valid options: ${known.join(", ")}`);
    }
    if (value === undefined) continue;
    if (!rule.accepts(value)) {
      throw invalidOption(`${prefix}${name} must be ${rule.expected}, got ${formatValue(value)}`);
    }
    if (rule.fields !== undefined) checkFields(value, rule.fields, `${prefix}${name}.`);
  }
}

function integer(min: number, max = Number.MAX_SAFE_INTEGER): Rule {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  return {
    expected: `an integer ${range}`,
    accepts: (value) => Number.isInteger(value) && Number(value) >= min && Number(value) <= max,
  };
}

function oneOf(choices: readonly unknown[]): Rule {
  return {
    expected: `one of ${choices.map(formatValue).join(", ")}`,
    accepts: (value) => choices.includes(value),
  };
}

function object(fields: Rules): Rule {
  return { expected: "an object", accepts: isObject, fields };
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
