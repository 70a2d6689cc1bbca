import { entriesPerRequestMax, nodeResourcesMax, numbersPerRequestMax } from "@sordini/base";
import { describe, expect, test } from "vitest";
import { FieldWriter } from "../../src/rpc/field-writer.ts";
import { refusalOf } from "../../src/rpc/entries.ts";
import { controllerService, type Method, replicationService } from "../../src/rpc/services.ts";

/** Encodes a list of `count` empty entries in as few bytes as possible. */
function empties(fieldNumber: number, count: number): Buffer {
  return Buffer.alloc(2 * count, Buffer.of(fieldNumber * 8 + 2, 0));
}

/** Wraps a list in one entry of an outer list. */
function within(outerField: number, list: Buffer): Buffer {
  return Buffer.concat(new FieldWriter().bytes(outerField, [list]).finish().parts);
}

interface Bound {
  readonly method: Method;
  readonly what: string;
  readonly max: number;
  readonly of: (count: number) => Buffer;
}

const partitions = entriesPerRequestMax;
const list = (fieldNumber: number) => (count: number) => empties(fieldNumber, count);
const inner = (outer: number, field: number) => (count: number) =>
  within(outer, empties(field, count));
const { alterPartition, session } = controllerService;

/** The lists in the requests between nodes. */
const bounds: readonly Bound[] = [
  { method: replicationService.replicate, what: "partitions", max: partitions, of: list(2) },
  {
    method: replicationService.replicate,
    what: "log directories",
    max: nodeResourcesMax,
    of: inner(1, 5),
  },
  { method: replicationService.replicate, what: "to remove", max: partitions, of: list(3) },
  {
    method: controllerService.session,
    what: "log directories",
    max: nodeResourcesMax,
    of: inner(1, 4),
  },
  {
    method: controllerService.session,
    what: "endpoints",
    max: nodeResourcesMax,
    of: inner(1, 5),
  },
  { method: controllerService.alterPartition, what: "partitions", max: partitions, of: list(3) },
  {
    method: controllerService.alterPartition,
    what: "ISR members",
    max: numbersPerRequestMax,
    of: inner(3, 5),
  },
];

describe("the limits on the lists of a request", () => {
  for (const { method, what, max, of } of bounds) {
    test(`${method.path}: at most ${max} ${what}`, () => {
      expect(refusalOf(method.requestDeserialize(of(max)))).toBeNull();
      const refusal = refusalOf(method.requestDeserialize(of(max + 1)));
      expect(refusal).toContain(`at most ${max}`);
      expect(refusal).toContain(what);
    });
  }

  test("entries of the same kind count together across nested lists", () => {
    const half = within(3, empties(5, numbersPerRequestMax / 2 + 1));
    const request = alterPartition.requestDeserialize(Buffer.concat([half, half]));
    expect(refusalOf(request)).toContain("ISR members");
  });

  test("a field that the decoder skips cannot hide the entries after it", () => {
    const many = empties(3, partitions + 1);
    const skipped = [
      { what: "a group", bytes: [0x7b, 0x7c] },
      { what: "groups in a group", bytes: [0x7b, 0x0b, 0x0a, 0x00, 0x0c, 0x7c] },
      { what: "a long number", bytes: [0x78, ...Array<number>(9).fill(0xff), 0x01] },
      { what: "a fixed number", bytes: [0x79, 1, 2, 3, 4, 5, 6, 7, 8] },
      { what: "a known field of another type", bytes: [0x18, 0x01] },
      { what: "a length in more bytes than it needs", bytes: [0x7a, 0x81, 0x80, 0x00, 0xff] },
    ];
    const refused = skipped.flatMap(({ what, bytes }) => {
      const before = Buffer.from(bytes);
      const requested = alterPartition.requestDeserialize(Buffer.concat([before, many]));
      const nested = within(1, Buffer.concat([before, empties(5, nodeResourcesMax + 1)]));
      const registered = session.requestDeserialize(nested);
      return refusalOf(requested) === null || refusalOf(registered) === null ? [] : [what];
    });
    expect(refused).toEqual(skipped.map(({ what }) => what));
  });

  test("malformed bytes are refused before they are decoded", () => {
    for (const bytes of [[0xff], [0x0a, 0xff], [0x0a, 5, 1], [0x0b], [0x80, 0x80], [0x7c]]) {
      expect(() => alterPartition.requestDeserialize(Buffer.from(bytes))).toThrow(/./);
    }
  });
});
