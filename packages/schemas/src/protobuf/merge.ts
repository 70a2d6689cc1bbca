// JSON cannot express all of a message: it lacks unknown fields, the order of fields, and how each
// was encoded. So an edit is applied to the original bytes as a three-way merge.
import type { DescMessage } from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter, WireType } from "@bufbuild/protobuf/wire";

/** Three encodings of a message, or of a part of it. */
export interface Versions<T> {
  readonly original: T;
  /** The original after a conversion to JSON and back. */
  readonly baseline: T;
  readonly edited: T;
}

/** `isExact` is false if bytes that JSON does not show may have been dropped. */
interface Merged<T> {
  readonly result: T;
  readonly isExact: boolean;
}

/** One occurrence of a field on the wire. */
interface Occurrence {
  /** The field's number. Each entry of a map counts as a field, so its key follows. */
  readonly id: string;
  readonly number: number;
  /** The tag and the value. */
  readonly bytes: Buffer;
  /** The value without its length, or null if it is not length-delimited. */
  readonly content: Uint8Array | null;
}

/** What the merge needs to know about a message or a map entry. */
interface Layout {
  readonly isMap: (number: number) => boolean;
  /** Returns null if the field holds a single scalar. */
  readonly child: (number: number) => Layout | null;
}

/** Returns the original with the fields in which `edited` differs from `baseline`. */
export function mergeEdit(type: DescMessage, versions: Versions<Uint8Array>): Merged<Uint8Array> {
  return mergeMessage(layoutOf(type), versions);
}

function mergeMessage(layout: Layout, versions: Versions<Uint8Array>): Merged<Uint8Array> {
  const all = mapVersions(versions, (bytes) => split(bytes, layout));
  const byId = mapVersions(all, (occurrences) => Map.groupBy(occurrences, ({ id }) => id));
  const replacements = new Map<string, Uint8Array[]>();
  let isExact = true;
  for (const [id, [first]] of new Map([...byId.baseline, ...byId.edited])) {
    const field = mapVersions(byId, (groups) => groups.get(id) ?? []);
    if (textOf(field.baseline) === textOf(field.edited)) continue;
    const merged = mergeField(layout.child((first as Occurrence).number), field);
    replacements.set(id, merged.result);
    isExact &&= merged.isExact;
  }
  if (mayRenameEntry(layout, byId)) isExact = false;
  const inPlace = all.original.flatMap(({ id, bytes }) => {
    const replacement = replacements.get(id);
    if (replacement === undefined) return [bytes];
    replacements.set(id, []);
    return replacement;
  });
  return { result: Buffer.concat([...inPlace, ...[...replacements.values()].flat()]), isExact };
}

/** An entry of a map with a new key cannot be told from a new entry, so it has only its JSON. */
function mayRenameEntry(layout: Layout, byId: Versions<Map<string, Occurrence[]>>): boolean {
  const { original, baseline, edited } = byId;
  const added = Array.from(edited, ([id, [first]]) => (baseline.has(id) ? null : first?.number));
  const grown = new Set(added);
  return baseline.entries().some(([id, entry]) => {
    const { number } = entry[0] as Occurrence;
    if (edited.has(id) || !grown.has(number) || !layout.isMap(number)) return false;
    return textOf(entry) !== textOf(original.get(id) ?? []);
  });
}

/** An item that is unchanged keeps its bytes. One that changes in its place is merged. */
function mergeField(layout: Layout | null, field: Versions<Occurrence[]>): Merged<Uint8Array[]> {
  const { original, baseline, edited } = field;
  if (layout === null || original.length !== baseline.length) {
    const isExact = layout === null || edited.length === 0;
    return { result: edited.map(({ bytes }) => bytes), isExact };
  }
  const olds = baseline.map((each, index) => ({
    baseline: each,
    original: original[index] as Occurrence,
    text: textOf([each]),
  }));
  const texts = edited.map((each) => textOf([each]));
  const places = olds.length === edited.length ? olds : [];
  // Items that look alike may differ in their unknown fields, so their places come first.
  const staying = findStaying(olds, texts);
  const moved = [...new Set(olds).difference(new Set(staying))];
  const byText = Map.groupBy(moved.reverse(), ({ text }) => text);
  const unchanged = texts.map((text, index) => staying[index] ?? byText.get(text)?.pop());
  const used = new Set(unchanged);
  const isPlain = (old: (typeof olds)[number]) => old.original.bytes.equals(old.baseline.bytes);
  let [isExact, hasNew] = [true, false];
  const result = edited.map((each, index) => {
    const same = unchanged[index];
    if (same !== undefined) return same.original.bytes;
    const old = places[index];
    if (old === undefined || used.has(old)) {
      hasNew = true;
      return each.bytes;
    }
    used.add(old);
    if (isPlain(old)) return each.bytes;
    const merged = mergeItem(layout, { ...old, edited: each });
    isExact &&= merged.isExact;
    return merged.result;
  });
  // An item that seems removed may be a new one after its edit, or the one that looks like it.
  const removed = olds.filter((old) => !used.has(old));
  const unsure = new Set(removed.map(({ text }) => text)).intersection(new Set(texts));
  if (hasNew && !removed.every(isPlain)) isExact = false;
  if (olds.some((old) => unsure.has(old.text) && !isPlain(old))) isExact = false;
  return { result, isExact };
}

/** Returns the old item at each unchanged place. If the length changes, those are at the ends. */
function findStaying<Old extends { readonly text: string }>(
  olds: readonly Old[],
  texts: readonly string[],
): (Old | undefined)[] {
  const staying = texts.map((text, index) =>
    olds[index]?.text === text ? olds[index] : undefined,
  );
  if (olds.length === texts.length) return staying;
  const prefix = [...staying, undefined].indexOf(undefined);
  staying.fill(undefined, prefix);
  const suffixMax = Math.min(olds.length, texts.length) - prefix;
  for (let back = 1; back <= suffixMax && olds.at(-back)?.text === texts.at(-back); back++) {
    staying[texts.length - back] = olds.at(-back);
  }
  return staying;
}

function mergeItem(layout: Layout, item: Versions<Occurrence>): Merged<Uint8Array> {
  const { original, baseline, edited } = mapVersions(item, ({ content }) => content);
  if (layout === opaque || original === null || baseline === null || edited === null) {
    return { result: item.edited.bytes, isExact: false };
  }
  const { result, isExact } = mergeMessage(layout, { original, baseline, edited });
  const writer = new BinaryWriter().tag(item.edited.number, WireType.LengthDelimited);
  return { result: writer.bytes(result).finish(), isExact };
}

function split(message: Uint8Array, layout: Layout): Occurrence[] {
  const reader = new BinaryReader(message);
  const occurrences: Occurrence[] = [];
  while (reader.pos < reader.len) {
    const start = reader.pos;
    const [number, wireType] = reader.tag();
    const content = wireType === WireType.LengthDelimited ? reader.bytes() : null;
    if (content === null) reader.skip(wireType, number);
    const bytes = Buffer.from(message.buffer, message.byteOffset + start, reader.pos - start);
    const id = content && layout.isMap(number) ? `${number}:${keyOf(content)}` : `${number}`;
    occurrences.push({ id, number, bytes, content });
  }
  return occurrences;
}

/** Some writers omit a key that is zero or empty, and others write it. */
function keyOf(entry: Uint8Array): string {
  const value = split(entry, opaque)
    .findLast(({ number }) => number === 1)
    ?.bytes.subarray(1);
  return value?.some((byte) => byte !== 0) ? value.toString("latin1") : "";
}

/** What cannot be merged: a message whose type is not known here, or the scalars of a list. */
const opaque: Layout = { isMap: () => false, child: () => null };

function layoutOf(type: DescMessage): Layout {
  const fieldOf = (number: number) => type.fields.find((field) => field.number === number);
  return {
    isMap: (number) => fieldOf(number)?.fieldKind === "map",
    child(number) {
      const field = fieldOf(number);
      // An extension and the content of an Any may be messages with unknown fields.
      const isAnyContent = type.typeName === "google.protobuf.Any" && number === 2;
      if (field === undefined || isAnyContent) return opaque;
      const message = field.message === undefined ? null : layoutOf(field.message);
      if (field.fieldKind === "list") return message ?? opaque;
      if (field.fieldKind !== "map") return message;
      return { isMap: () => false, child: (inEntry) => (inEntry === 2 ? message : null) };
    },
  };
}

function textOf(occurrences: readonly Occurrence[]): string {
  return occurrences.map(({ bytes }) => bytes.toString("latin1")).join("");
}

function mapVersions<T, U>(versions: Versions<T>, convert: (version: T) => U): Versions<U> {
  const { original, baseline, edited } = versions;
  return { original: convert(original), baseline: convert(baseline), edited: convert(edited) };
}
