// Compares our compiler with buf, which is a complete Protobuf compiler.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createFileRegistry, fromBinary, toBinary, toJson } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema, FileDescriptorSetSchema } from "@bufbuild/protobuf/wkt";
import { describe, expect, test } from "vitest";
import { printProto } from "../../src/protobuf/print.ts";
import { protobufFormat, serializeProto } from "../../src/protobuf/index.ts";
import { schemaOf } from "./support.ts";

const testdata = join(import.meta.dirname, "../../testdata/protobuf");
const buf = join(import.meta.dirname, "../../../../node_modules/.bin/buf");

const sources = Object.fromEntries(
  readdirSync(testdata).map((name) => [name, readFileSync(join(testdata, name), "utf8")]),
);
const names = Object.keys(sources);
// Without this option, a descriptor keeps the map entries on which message indexes depend.
const parse = (text = "") =>
  protobufFormat.parse(schemaOf(text, sources), { isNormalizedByClient: true });
const expected = compileWithBuf(sources);

describe.each(names)("%s", (name) => {
  const source = sources[name] ?? "";

  test("compiles to the same descriptor as with buf", () => {
    const serialized = serializeProto(schemaOf(source, sources));
    expect(descriptorJson(serialized)).toEqual(descriptorJson(expected.base64(name)));
  });

  test("has the same canonical text in every form", () => {
    const texts = parse(source);
    expect(parse(texts.canonical)).toEqual(texts);
    expect(parse(expected.base64(name))).toEqual(texts);
    expect(printProto(expected.file(name))).toBe(texts.canonical);
    expect(parse(texts.normalized).canonical).toBe(texts.normalized);
  });
});

test("buf compiles the canonical texts to the same descriptors as the originals", () => {
  const canonical = names.map((name) => [name, parse(sources[name]).canonical] as const);
  const actual = compileWithBuf(Object.fromEntries(canonical));
  for (const name of names) {
    expect(descriptorJson(actual.base64(name))).toEqual(descriptorJson(expected.base64(name)));
  }
});

test("accepts descriptor.proto, which clients register when they do not skip known types", () => {
  const { canonical } = parse(expected.base64("google/protobuf/descriptor.proto"));
  expect(parse(canonical).canonical).toBe(canonical);
});

function descriptorJson(base64: string) {
  const proto = fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, "base64"));
  return toJson(FileDescriptorProtoSchema, { ...proto, name: "" }, { registry: expected.registry });
}

function compileWithBuf(files: Record<string, string>) {
  const directory = mkdtempSync(join(tmpdir(), "sordini-buf-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
    const options = ["--as-file-descriptor-set", "--exclude-source-info", "--output", "-"];
    const output = execFileSync(buf, ["build", ...options], {
      cwd: directory,
      env: { ...process.env, BUF_CACHE_DIR: directory, BUF_CONFIG_DIR: directory },
    });
    const registry = createFileRegistry(fromBinary(FileDescriptorSetSchema, output));
    const file = (name: string) => {
      const found = registry.getFile(name);
      if (found === undefined) throw new Error(`buf did not compile ${name}`);
      return found;
    };
    const base64 = (name: string) =>
      Buffer.from(toBinary(FileDescriptorProtoSchema, file(name).proto)).toString("base64");
    return { registry, file, base64 };
  } finally {
    rmSync(directory, { recursive: true });
  }
}
