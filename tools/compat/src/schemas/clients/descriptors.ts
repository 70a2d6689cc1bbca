import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "@sordini/toolkit/install";
import type { Example, Version } from "../examples.ts";

const compiled = new Map<Version, Buffer>();

/**
 * Compiles a Protobuf schema and its references to a FileDescriptorSet, which is what generated
 * code contains. It uses buf, so that Confluent's clients do not depend on our parser.
 */
export async function descriptorsOf({ references }: Example, version: Version): Promise<Buffer> {
  const known = compiled.get(version);
  if (known !== undefined) return known;
  const directory = mkdtempSync(join(tmpdir(), "sordini-compat-"));
  try {
    for (const { name, schema } of [...references, { ...version, name: "order.proto" }]) {
      writeFileSync(join(directory, name), schema);
    }
    const options = ["--as-file-descriptor-set", "--exclude-source-info", "--output", "set.binpb"];
    await run("buf", ["build", ...options], { directory });
    const descriptors = readFileSync(join(directory, "set.binpb"));
    compiled.set(version, descriptors);
    return descriptors;
  } finally {
    rmSync(directory, { recursive: true });
  }
}
