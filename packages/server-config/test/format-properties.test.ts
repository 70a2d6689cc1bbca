import * as fc from "fast-check";
import { expect, test } from "vitest";
import { formatProperties, parseProperties } from "../src/properties.ts";

test("the parser reads every key and value that formatProperties writes", async () => {
  const text = fc.string({ unit: fc.constantFrom(...Array.from("\\un=: #!\n\r\t\0ë😀")) });
  await fc.assert(
    fc.property(text, text, (key, inner) => {
      const value = `C:${inner}\\`; // The parser trims values, as Kafka does.
      const parsed = parseProperties(formatProperties({ [key]: value, next: "1" }), "file");
      expect(parsed).toMatchObject([{ key, value }, { key: "next" }]);
    }),
  );
});
