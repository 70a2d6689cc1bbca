// The Protobuf serde writes and reads what protobuf-es does.
import { deepStrictEqual } from "node:assert";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { create, type DescMessage, fromBinary, toBinary } from "@bufbuild/protobuf";
import { compileProto, selectMessage } from "@sordini/schemas/protobuf";
import { describe, expect, test } from "vitest";
import type { Serde } from "../../src/index.ts";
import { protobuf } from "../../src/serdes/protobuf.ts";
import { initOf, protoText } from "./generated/messages.ts";
import { Random } from "./generated/random.ts";

function messageOf(schema: string): DescMessage {
  return selectMessage(compileProto({ schemaType: "PROTOBUF", schema, dependencies: [] }).file);
}

/** The first message of a file has the index path 0, which these functions add and remove. */
function codecOf(source: DescMessage | string) {
  const serde = protobuf(source as string).payload as Serde<unknown, Record<string, unknown>>;
  return {
    write: (value: unknown) => Buffer.from(serde.serialize(value) as Uint8Array).subarray(1),
    read: (body: Uint8Array) => serde.deserialize(Buffer.concat([Uint8Array.of(0), body])),
  };
}

function outcomeOf(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return String(error);
  }
}

function* samples(seeds: number) {
  for (let seed = 0; seed < seeds; seed++) {
    const random = new Random(seed);
    const text = protoText(random);
    const message = messageOf(text);
    const codec = codecOf(message);
    const libraryBytes = (init: Record<string, unknown>) =>
      Buffer.from(toBinary(message, create(message, init)));
    for (let count = 0; count < 4; count++) {
      const init = initOf(random, message);
      yield { random, text, message, codec, init, libraryBytes, bytes: libraryBytes(init) };
    }
  }
}

/** It compares prototypes too, which hold the defaults of proto2. */
/** The library loses a closed enum's unknown number if the message has other unknown fields. */
function dropUnknownVarints(value: unknown): void {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return;
  const message = value as { $unknown?: { wireType: number }[] };
  if (message.$unknown) message.$unknown = message.$unknown.filter((each) => each.wireType !== 0);
  Object.values(value).forEach(dropUnknownVarints);
}

function expectSame(actual: unknown, expected: unknown, text: string): void {
  deepStrictEqual({ text, result: actual }, { text, result: expected });
}

describe("with generated schemas", () => {
  test("a value has the library's bytes, and is read as the library reads it", () => {
    for (const { random, text, message, codec, init, libraryBytes, bytes } of samples(70)) {
      expectSame(codec.write(init), bytes, text);
      // Two messages in a row are merged.
      for (const body of [bytes, Buffer.concat([bytes, libraryBytes(initOf(random, message))])]) {
        expectSame(codec.read(body), fromBinary(message, body), text);
      }
    }
  });

  test("a message of another schema keeps its unknown fields", () => {
    const { read, write } = codecOf('syntax = "proto3"; message M { string other = 1; }');
    for (const { text, bytes } of samples(30)) expectSame(write(read(bytes)), bytes, text);
  });

  test("a closed enum's unknown number stays beside other unknown fields", () => {
    const schema = 'syntax = "proto2"; message M { optional E e = 1; } enum E { A = 0; }';
    const { read, write } = codecOf(schema);
    const body = Buffer.of(0x10, 7, 0x08, 5, 0x18, 9);
    expectSame(write(read(body)), body, schema);
  });

  test("a corrupt payload gives the library's value or error", () => {
    let refused = 0;
    for (const { random, text, message, codec, bytes } of samples(80)) {
      for (let count = 0; count < 10; count++) {
        const body = Buffer.from(count < 2 ? bytes.subarray(0, random.below(bytes.length)) : bytes);
        if (count > 0) body[random.below(Math.min(body.length, 100))] = random.below(256);
        const actual = outcomeOf(() => codec.read(body));
        if (typeof actual === "string") refused++;
        // The library reads such a string of proto2 with replacement characters.
        if (text.includes("proto2") && String(actual).includes("is not UTF-8")) continue;
        const expected = outcomeOf(() => fromBinary(message, body));
        if (text.includes("proto2")) [actual, expected].forEach(dropUnknownVarints);
        expectSame(actual, expected, text);
      }
    }
    expect(refused).toBeGreaterThan(500);
  });
});

test.each([
  ...["int32", "sint32", "sfixed32"].map((type) => [type, [2 ** 31, -(2 ** 31) - 1, 0.5, NaN]]),
  ...["uint32", "fixed32"].map((type) => [type, [2 ** 32, -1, Infinity]]),
  ...["int64", "sint64", "sfixed64"].map((type) => [type, [2n ** 63n, "-9223372036854775809"]]),
  ...["uint64", "fixed64"].map((type) => [type, [2n ** 64n, -1]]),
  ["float", [3.5e38]],
  ["google.protobuf.Int32Value", [2 ** 31]],
] as [string, unknown[]][])("a number outside %s gives the library's error", (type, numbers) => {
  const message = messageOf(
    `syntax = "proto3"; import "google/protobuf/wrappers.proto"; message M { ${type} n = 1; }`,
  );
  for (const n of numbers) {
    const expected = outcomeOf(() => toBinary(message, create(message, { n })));
    expect(expected).toContain("cannot encode");
    expect(outcomeOf(() => codecOf(message).write({ n }))).toBe(expected);
  }
});

test("a getter may encode another message, and a failure leaves nothing behind", () => {
  const { write, read } = codecOf('syntax = "proto3"; message M { string a = 1; bytes b = 2; }');
  expect(() => write({ a: "lost", b: 1 })).toThrow("takes the type bytes");
  const outer = {
    a: "outer",
    get b() {
      return write({ a: "inner" });
    },
  };
  const { a, b } = read(write(outer));
  expect([a, read(b as Uint8Array).a]).toEqual(["outer", "inner"]);
});

test("a message may have thousands of fields", () => {
  const numbers = Array.from({ length: 2_000 }, (_, index) => index + 1);
  const fields = numbers.map((number) => `int32 f${number} = ${number};`).join("");
  const { write, read } = codecOf(`syntax = "proto3"; message M { ${fields} }`);
  const value = Object.fromEntries(numbers.map((number) => [`f${number}`, number]));
  expect(read(write(value))).toEqual({ $typeName: "M", ...value });
});

describe("a schema's names stay text", () => {
  test("in a .proto file", () => {
    const text = String.raw`syntax = "proto3"; import "google/protobuf/wrappers.proto";
      message __proto__ {
        .constructor __proto__ = 1 [json_name = "\"]); throw 1; //"];
        string constructor = 2 [json_name = "${"`${process.exit(1)}`"}'\\"];
        __proto__ has_own_property = 3;
        google.protobuf.BoolValue is_prototype_of = 4;
        map<string, __proto__> prototype = 5;
        oneof to_string { string value_of = 6; }
        string name0 = 7;
      }
      enum constructor { toString = 0; return = 1; }`;
    const { write, read } = codecOf(text);
    const empty = read(write({}));
    expect(empty).toEqual(create(messageOf(text)));
    const value = {
      ...empty,
      Proto: 1,
      constructor$: "a",
      hasOwnProperty: empty,
      isPrototypeOf: false,
      name0: "b",
      prototype: { ["__proto__"]: empty, constructor: empty },
      toString$: { case: "valueOf", value: "c" },
    };
    expectSame(read(write(value)), value, text);
    expect(Object.keys(Reflect.get(Object.prototype, "hasOwnProperty"))).toEqual([]);
  });

  test.each(['"]; throw 1; //', "'); throw 1; ('", "`${fail()}`", "*/\n\u2028fail()\\"])(
    "in a descriptor that was changed to have %j",
    (name) => {
      const message = messageOf(
        `syntax = "proto2"; enum E { X = 0; }
        message M { optional string a = 1 [default = "'\\"\`"]; oneof o { E e = 2; } }`,
      );
      Object.assign(message.fields[0]!, { localName: name });
      Object.assign(message.fields[1]!, { localName: `e${name}` });
      Object.assign(message.oneofs[0]!, { localName: `o${name}` });
      const { write, read } = codecOf(message);
      const init = { [name]: "text", [`o${name}`]: { case: `e${name}`, value: 0 } };
      expectSame(read(write(init)), create(message, init), name);
      expect(read(write({}))[name]).toBe("'\"`");
    },
  );
});

test("a runtime that forbids generated code gives the same results", async () => {
  const pathOf = (path: string) => JSON.stringify(new URL(path, import.meta.url).href);
  const program = `
    const { protobuf } = await import(${pathOf("../../src/serdes/protobuf.ts")});
    const { outcomesOf } = await import(${pathOf("./generated/outcomes.ts")});
    for (let seed = 0; seed < 25; seed++) console.log(outcomesOf({ protobuf }, "protobuf", seed));`;
  const run = (...flags: string[]) =>
    promisify(execFile)(process.execPath, [...flags, "--input-type=module", "--eval", program]);
  const [usual, restricted] = await Promise.all([
    run(),
    run("--disallow-code-generation-from-strings"),
  ]);
  expect(usual.stdout).toContain('$typeName:"M"');
  expect(restricted.stdout).toBe(usual.stdout);
});
