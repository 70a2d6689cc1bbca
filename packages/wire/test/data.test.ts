import { MalformedError } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { array, data, int32, string } from "../src/index.ts";

const definition = {
  name: "Note",
  versions: [1, 2],
  flexibleSince: 2,
  fields: { text: string(), lines: array(int32, { since: 2 }) },
} as const;
const note = data(definition);
const open = data({ ...definition, flexibleSince: null, isExtensible: true });

describe("data", () => {
  test("starts with its version and is decoded with every field", () => {
    const written = note.encode({ text: "a" }, 1);
    expect([...written]).toEqual([0, 1, 0, 1, 0x61]);
    expect(note.decode(written)).toEqual({ text: "a", lines: [] });
    expect(note.decode(note.encode({ text: "a", lines: [7] }))).toEqual({ text: "a", lines: [7] });
  });

  test("of an unknown version is malformed unless the format is extensible", () => {
    const later = Uint8Array.of(0, 3, 0, 1, 0x61, 0, 0, 0, 0, 42);
    expect(() => note.decode(later)).toThrow(
      new MalformedError("Note has version 3; only versions 1 to 2 are supported"),
    );
    expect(open.decode(later)).toEqual({ text: "a", lines: [] });
    later[1] = 0;
    expect(() => open.decode(later)).toThrow("Note has version 0");
  });

  test("is independent of later encodings, and of an earlier one that failed", () => {
    const tagged = data({ ...definition, fields: { names: array(string, { since: 2, tag: 0 }) } });
    const first = tagged.encode({ names: ["a"] });
    expect(() => tagged.encode({ names: ["b", "c".repeat(40_000)] })).toThrow("too long");
    const second = tagged.encode({ names: ["d"] });
    expect([first, second].map((bytes) => tagged.decode(bytes).names)).toEqual([["a"], ["d"]]);
  });

  test("with trailing bytes is malformed", () => {
    const longer = Uint8Array.of(...note.encode({ text: "a" }), 0);
    expect(() => note.decode(longer)).toThrow("Note is followed by 1 unexpected bytes");
  });
});
