import { compatibilityLevels, registryModes, schemaTypes } from "@sordini/model/schemas";
import { operations } from "@sordini/broker";
import * as fc from "fast-check";

/** Generators of values that are often invalid. */
interface OddValues {
  readonly text: fc.Arbitrary<string>;
  readonly int32: fc.Arbitrary<number>;
  readonly timeoutMs: fc.Arbitrary<number>;
}

/** Generates requests for the registry's Execute. Most fields are valid, so that it gets data. */
export function executeRequest({ text, int32, timeoutMs }: OddValues): fc.Arbitrary<object> {
  const mostly = <T>(valid: readonly T[], odd: fc.Arbitrary<T>) =>
    fc.oneof({ arbitrary: fc.constantFrom(...valid), weight: 5 }, { arbitrary: odd, weight: 1 });
  const names = Object.keys(operations).filter((name) => /Schema|Subject|Compat|Regis/.test(name));
  const subject = mostly(["a", "b"], text);
  const flags = ["isGlobal", "normalize", "deleted", "permanent", "latestOnly", "force"];
  const reference = fc.record({ name: mostly(["r"], text), subject, version: mostly([1], int32) });
  return fc.record({
    ...Object.fromEntries(flags.map((flag) => [flag, fc.boolean()])),
    operation: fc.oneof(fc.constant("registerSchema"), mostly(names, text), mostly(names, text)),
    timeoutMs,
    subject,
    version: mostly([0, 0, 1, -1], int32),
    id: mostly([0, 0, 0, 1], int32),
    guid: mostly([""], text),
    schemaType: mostly<string>(["AVRO", "AVRO", ...schemaTypes], text),
    schema: mostly(['"int"', '"long"', "{}", 'syntax = "proto3";'], text),
    references: mostly([[]], fc.array(reference, { maxLength: 3 })),
    prefix: mostly([""], text),
    offset: mostly([0], int32),
    limit: mostly([0], int32),
    level: mostly<string>(compatibilityLevels, text),
    mode: mostly<string>(registryModes, text),
  });
}
