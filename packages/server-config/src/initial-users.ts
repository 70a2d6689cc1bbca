import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import {
  scramIterationsMax,
  scramIterationsMin,
  type ScramMechanism,
  scramMechanisms,
} from "@sordini/model";
import { checkInitialCredential, type InitialCredential, newCredential } from "@sordini/metadata";
import { readTextFile, secretIn, TextError } from "@sordini/platform/text";
import * as scram from "@sordini/security/sasl-client";
import { ConfigError } from "./given-settings.ts";
import type { ServerConfig } from "./server-config.ts";

// This module turns `sordini.initial.users` into credentials. Any part of the text may be a
// password, so an error names the entry by its position and never quotes it.

const inlineKey = "sordini.initial.users";
const fileKey = "sordini.initial.users.file";

/** The text of one user, and where it was written. */
interface Entry {
  readonly text: string;
  readonly location: string;
  /** If the user is named by a file, the text is only the password. */
  readonly user?: string;
}

/** What is needed to compute one credential. */
interface Definition {
  readonly user: string;
  readonly mechanism: ScramMechanism;
  readonly salt: Uint8Array;
  readonly iterations: number;
  readonly secret: { readonly password: string } | { readonly saltedPassword: Uint8Array };
}

/** Returns the credentials of the configured initial users. Throws ConfigError. */
export async function readInitialUsers(
  config: Pick<ServerConfig, "settings" | "text">,
): Promise<InitialCredential[]> {
  const entries = [
    ...(config.settings.has(inlineKey) ? inlineEntries(config.text(inlineKey)) : []),
    ...(config.settings.has(fileKey) ? await fileEntries(config.text(fileKey)) : []),
  ];
  return credentialsOf(entries, parseEntry);
}

/** Returns the credentials for the values of `kafka-storage --add-scram`. Throws ConfigError. */
export async function credentialsOfAddScram(
  values: readonly string[],
): Promise<InitialCredential[]> {
  const entries = values.map((text, index) => ({
    text,
    location: `Value ${index + 1} of --add-scram`,
  }));
  return credentialsOf(entries, (entry) => [parseAddScram(entry)]);
}

async function credentialsOf(
  entries: readonly Entry[],
  parse: (entry: Entry) => Definition[],
): Promise<InitialCredential[]> {
  const credentials = new Map<string, InitialCredential>();
  for (const entry of entries) {
    for (const definition of parse(entry)) {
      const credential = await credentialOf(definition);
      const problem = checkInitialCredential(credential);
      if (problem !== null) throw invalid(entry, problem.message);
      const key = `${definition.mechanism} ${definition.user}`;
      if (credentials.has(key)) throw invalid(entry, "An earlier entry has the same user");
      credentials.set(key, credential);
    }
  }
  return [...credentials.values()];
}

/** Splits at commas, except those between the brackets of `SCRAM-SHA-256=[...]`. */
function inlineEntries(setting: string): Entry[] {
  const texts = setting.match(/\s*SCRAM-[\w-]+=\[(?:"[^"]*"|[^\]"])*\][^,]*|[^,]+/g) ?? [];
  return texts.map((text, index) => ({
    text: text.trim(),
    location: `Entry ${index + 1} of ${inlineKey}`,
  }));
}

async function fileEntries(path: string): Promise<Entry[]> {
  let entries: Entry[];
  try {
    entries = await ((await stat(path)).isDirectory() ? directoryEntries(path) : lineEntries(path));
  } catch (error) {
    if (error instanceof TextError) throw new ConfigError(error.message);
    const { code } = error as NodeJS.ErrnoException;
    throw new ConfigError(`Cannot read ${path} (${code}): correct or remove ${fileKey}`);
  }
  if (entries.length > 0) return entries;
  throw new ConfigError(`${path} lists no user: add one, or remove ${fileKey}`);
}

async function lineEntries(path: string): Promise<Entry[]> {
  return (await readTextFile(path))
    .split(/\r\n|\n|\r/)
    .map((line, index) => ({ text: line.trim(), location: `Line ${index + 1} of ${path}` }))
    .filter(({ text }) => text !== "" && !text.startsWith("#"));
}

/** Reads a mounted Kubernetes Secret, in which the hidden entries belong to Kubernetes. */
async function directoryEntries(directory: string): Promise<Entry[]> {
  const users = (await readdir(directory)).filter((name) => !name.startsWith("."));
  return Promise.all(
    users.map(async (user) => {
      const location = join(directory, user);
      return { user, location, text: secretIn(await readTextFile(location)) };
    }),
  );
}

function parseEntry(entry: Entry): Definition[] {
  if (entry.user !== undefined) {
    if (entry.text === "") throw invalid(entry, "Write the user's password into the file");
    return definitionsOf({ user: entry.user, password: entry.text });
  }
  if (/^SCRAM-[\w-]+=/.test(entry.text)) return [parseAddScram(entry)];
  const [, user, password] = /^([^:]+):(.+)$/s.exec(entry.text) ?? [];
  if (user === undefined || password === undefined) {
    throw invalid(entry, "Write NAME:PASSWORD, or SCRAM-SHA-256=[name=NAME,password=PASSWORD]");
  }
  return definitionsOf({ user, password });
}

/** Returns a definition for each mechanism. */
function definitionsOf({ user, password }: { user: string; password: string }): Definition[] {
  return scramMechanisms.map((mechanism) => ({
    user,
    mechanism,
    salt: scram.randomSalt(),
    iterations: scramIterationsMin,
    secret: { password },
  }));
}

/** Parses the argument of `kafka-storage.sh format --add-scram` (KIP-900). */
function parseAddScram(entry: Entry): Definition {
  const [, name, list = ""] = /^([\w-]+)=\[(.*)\]$/s.exec(entry.text) ?? [];
  const mechanism = scramMechanisms.find((each) => each === name);
  if (mechanism === undefined) {
    throw invalid(entry, "Write SCRAM-SHA-256=[...] or SCRAM-SHA-512=[...]");
  }
  const options = parseOptions(entry, list);
  const salt = options.get("salt");
  const iterations = Number(options.get("iterations") ?? scramIterationsMin);
  const isInRange = iterations >= scramIterationsMin && iterations <= scramIterationsMax;
  if (!Number.isInteger(iterations) || !isInRange) {
    throw invalid(entry, `Use ${scramIterationsMin} to ${scramIterationsMax} iterations`);
  }
  return {
    user: options.get("name") ?? "",
    mechanism,
    salt: salt === undefined ? scram.randomSalt() : Buffer.from(salt, "base64"),
    iterations,
    secret: secretOf(entry, options, mechanism),
  };
}

function parseOptions(entry: Entry, list: string): ReadonlyMap<string, string> {
  const option = /\s*(name|password|salt|saltedpassword|iterations)=(?:"([^"]*)"|([^,]*))(?:,|$)/gy;
  const matches = [...list.matchAll(option)];
  if (matches.map(([text]) => text).join("") !== list) {
    throw invalid(
      entry,
      "Use only name, password, salt, saltedpassword and iterations, and put a value that " +
        "contains a comma in double quotes",
    );
  }
  return new Map(matches.map(([, key = "", quoted, plain = ""]) => [key, quoted ?? plain]));
}

function secretOf(
  entry: Entry,
  options: ReadonlyMap<string, string>,
  mechanism: ScramMechanism,
): Definition["secret"] {
  const password = options.get("password") ?? "";
  if (password !== "") return { password };
  const saltedPassword = Buffer.from(options.get("saltedpassword") ?? "", "base64");
  const { bytes } = scram.scramHashes[mechanism];
  if (options.has("salt") && saltedPassword.length === bytes) return { saltedPassword };
  throw invalid(entry, `Give a password, or a salt and a saltedpassword of ${bytes} bytes`);
}

async function credentialOf({ user, secret, ...salting }: Definition): Promise<InitialCredential> {
  const saltedPassword =
    "password" in secret
      ? await scram.saltPassword({ ...salting, password: secret.password })
      : secret.saltedPassword;
  const credential = scram.scramCredentialOf({ ...salting, saltedPassword });
  return { user, ...newCredential(salting.mechanism, credential) };
}

function invalid({ location }: Entry, advice: string): ConfigError {
  return new ConfigError(`${location} is not valid. ${advice}.`);
}
