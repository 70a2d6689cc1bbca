import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isFailure } from "@sordini/base";
import type { CompatibilityLevel, RegistryMode } from "@sordini/model/schemas";
import { describe, expect, test } from "vitest";
import {
  getSchema,
  listSchemas,
  type RegisterCommand,
  requiredComparisons,
} from "../../src/schemas/index.ts";
import { renderScript, type ScriptCommand } from "../script.ts";
import { avro, compact, load, Registry } from "./registry.ts";

const directory = join(import.meta.dirname, "../../testdata/schemas");

describe("golden scripts of the schema registry", () => {
  test.each(readdirSync(directory))("%s", async (name) => {
    const path = join(directory, name);
    const script = new Script();
    const rendered = renderScript(readFileSync(path, "utf8"), (command) => script.render(command));
    await expect(rendered).toMatchFileSnapshot(path);
  });
});

class Script {
  readonly #registry = new Registry();
  /** The registration that `check` has prepared, and that `write` submits. */
  #checked: RegisterCommand | null = null;

  /** Prints the records that a command writes, and its reply. Guids are left out. */
  render(command: ScriptCommand): string {
    const written = this.#registry.log.length;
    const reply = this.#run(command);
    const records = this.#registry.log.slice(written).filter(({ headers }) => headers.length > 0);
    return [
      ...records.flatMap(({ key, value }) => [`+ ${key}`, `  ${value}`]),
      typeof reply === "string" ? reply : describeReply(reply),
    ]
      .join("\n")
      .replaceAll(/"guid":"[^"]*",/g, "");
  }

  #run(command: ScriptCommand): object | string {
    const registry = this.#registry;
    const [subject = "", argument = "", flag] = command.words;
    const scope = subject === "global" ? null : subject;
    const view = { image: registry.image, mayDescribe: () => true };
    switch (command.verb) {
      case "register":
        return registry.run(this.#check(command));
      case "check":
        this.#checked = this.#check(command);
        return requiredComparisons(registry.image, this.#checked).map(
          ({ direction, version }) => `${direction} ${version.version}`,
        );
      case "write":
        return registry.run(this.#checked as RegisterCommand);
      case "delete":
      case "delete-permanently": {
        const request = { subject, permanent: command.verb !== "delete" };
        if (argument === "") return registry.run({ kind: "deleteSubject", ...request });
        return registry.run({ kind: "deleteSchemaVersion", ...request, version: Number(argument) });
      }
      case "level": {
        if (argument === "") return registry.run({ kind: "clearCompatibility", subject: scope });
        const level = argument as CompatibilityLevel;
        return registry.run({ kind: "setCompatibility", subject: scope, level });
      }
      case "mode": {
        if (argument === "") return registry.run({ kind: "clearRegistryMode", subject: scope });
        const request = { subject: scope, mode: argument as RegistryMode, force: flag === "force" };
        return registry.run({ kind: "setRegistryMode", ...request });
      }
      case "take-over":
        return registry.run({ kind: "takeOverSchemaRegistry" });
      case "produce":
        registry.produce(subject, argument === "" ? null : argument);
        return "ok";
      case "limit":
        registry.bytesMax = Number(subject);
        return "ok";
      case "compact-and-reload":
        registry.log = compact(registry.log, { end: registry.log.length, removesTombstones: true });
        registry.image = load(registry.log);
        return `${registry.log.length} records remain`;
      case "get":
        return getSchema(view, { id: Number(subject) });
      case "list": {
        const versions = listSchemas(view, { deleted: true });
        if (isFailure(versions)) return versions;
        return versions.map(describeReply).join("\n") || "empty";
      }
      default:
        throw new Error(`Unknown command ${command.verb}`);
    }
  }

  /** A reference is written as `refs=subject/version`, and named after its subject. */
  #check({ words: [subject = "", text = ""], options }: ScriptCommand): RegisterCommand {
    const number = (name: string) => (options.has(name) ? Number(options.get(name)) : undefined);
    const references = (options.get("refs")?.split(",") ?? []).map((reference) => {
      const [name = "", version] = reference.split("/");
      return { name, subject: name, version: Number(version) };
    });
    const schema = avro(text, references);
    return this.#registry.check({ subject, schema, id: number("id"), version: number("version") });
  }
}

function describeReply(reply: object): string {
  if (isFailure(reply)) return `${reply.error}: ${reply.message}`;
  if (!("schema" in reply)) return JSON.stringify(reply);
  const { subject, version, id, schema, deleted } = reply as Record<string, string | undefined>;
  const place = subject === undefined ? "" : `${subject}/${version}: `;
  return `${place}id ${id} is ${schema}${deleted ? ", deleted" : ""}`;
}
