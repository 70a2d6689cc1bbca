import type { Schema } from "@sordini/model/schemas";
import { expect, test } from "vitest";
import { readFrame, readRecordFrame, resolveSchema, writeFrame } from "../src/wire.ts";

const bytes = (...values: number[]) => Uint8Array.from(values);

test("a frame is a zero byte, a big-endian id and the payload", () => {
  expect(writeFrame(258, bytes(7))).toEqual(bytes(0, 0, 0, 1, 2, 7));
  expect(readFrame(bytes(9, 0, 0, 0, 1, 2, 7).subarray(1))).toEqual({ id: 258, payload: bytes(7) });
});

test("short data, another magic byte and a negative id are not frames", () => {
  for (const data of [bytes(0, 0, 0, 1), bytes(1, 0, 0, 0, 1), bytes(0, 128, 0, 0, 1)]) {
    expect(readFrame(data)).toBeNull();
  }
});

test("a header names the schema, and its index path moves to the payload", () => {
  const guid = "00112233-4455-6677-8899-aabbccddeeff";
  const header = Buffer.from("0100112233445566778899aabbccddeeff", "hex");
  expect(readRecordFrame(bytes(7), header)).toEqual({ id: { guid }, payload: bytes(7) });
  expect([...readRecordFrame(bytes(7), bytes(...header, 2, 4))!.payload]).toEqual([2, 4, 7]);
  expect(readRecordFrame(bytes(7), writeFrame(3, bytes()))).toEqual({ id: 3, payload: bytes(7) });
  expect(readRecordFrame(writeFrame(3, bytes()), undefined)?.id).toBe(3);
  expect(readRecordFrame(bytes(7), header.subarray(0, 16))).toBeNull();
});

function schemaOf(name: string, references: readonly string[]): Schema {
  return {
    schemaType: "AVRO",
    schema: name,
    references: references.map((subject) => ({ name: subject, subject, version: 1 })),
  };
}

test("each dependency appears once, after its own dependencies", async () => {
  const graph: Record<string, string[]> = { a: ["c"], b: ["c"], c: ["a"] };
  const { dependencies } = await resolveSchema(schemaOf("root", ["a", "b"]), (subject) =>
    Promise.resolve(schemaOf(subject, graph[subject]!)),
  );
  expect(dependencies.map(({ name }) => name)).toEqual(["c", "a", "b"]);
});

test("an endless chain of references is refused", async () => {
  const next = (subject: string) => Promise.resolve(schemaOf(subject, [`${subject}x`]));
  await expect(resolveSchema(schemaOf("root", ["x"]), next)).rejects.toThrow("more than 1000");
});
