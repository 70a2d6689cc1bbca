import { existsSync, writeFileSync } from "node:fs";
import { Agent } from "node:https";
import { createRequire } from "node:module";
import { join } from "node:path";
import { installDirectory, run } from "@sordini/toolkit/install";
import type { Connection } from "../adapter.ts";

/** Installs a package into the cache, and returns a function that loads modules from there. */
export async function installNpmPackage(name: string, version: string): Promise<NodeJS.Require> {
  const directory = installDirectory(`${name.slice(1).replace("/", "-")}-${version}`);
  const manifest = join(directory, "package.json");
  if (!existsSync(join(directory, "installed"))) {
    writeFileSync(manifest, JSON.stringify({ private: true, dependencies: { [name]: version } }));
    const options = ["--prefix", directory, "--ignore-scripts", "--no-audit", "--no-fund"];
    await run("npm", ["install", ...options], { directory });
    writeFileSync(join(directory, "installed"), "");
  }
  return createRequire(manifest);
}

/** Returns an agent that trusts the cluster's CA, or undefined for plain HTTP. */
export function httpsAgentOf({ clientOptions: { tls } }: Connection): Agent | undefined {
  return tls && new Agent({ ca: tls.ca });
}

interface Avsc {
  readonly types: { readonly LongType: Readonly<Record<string, (methods: object) => object>> };
}

/** Returns the option with which avsc, which both npm clients use, treats a long as a bigint. */
export function bigintOption(load: NodeJS.Require): object {
  const long = (load("avsc") as Avsc).types.LongType["__with"]?.({
    fromBuffer: (buffer: Buffer) => buffer.readBigInt64LE(),
    toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(value).buffer),
    fromJSON: BigInt,
    toJSON: Number,
    isValid: (value: unknown) => typeof value === "bigint",
    compare: (a: bigint, b: bigint) => Math.sign(Number(a - b)),
  });
  return { typeHook: (schema: unknown) => (schema === "long" ? long : undefined) };
}
