// Generates the functions that touch a message's properties, because V8 is fast only where it has
// seen few shapes of objects. They only dispatch, and a loop does the same where a runtime forbids
// generated code. The source has nothing of a schema but its field numbers: names are variables.
import { create, type DescField, type DescMessage, type Message } from "@bufbuild/protobuf";
import { specialized } from "@sordini/wire";
import type { Properties } from "./protobuf-checks.ts";

export type Draft = Message & Record<string, unknown>;

/** Writes a field. `content` is its property in `value`, or that of its oneof. */
export type FieldWriter<Writer> = (writer: Writer, content: unknown, value: Properties) => void;

/** Returns the new content of a field's property, or undefined to leave it as it is. */
export type FieldReader<Reader> = (reader: Reader, content: unknown, message: Draft) => unknown;

/** Returns a function that writes all fields, and returns whether no property was undefined. */
export function fieldsWriter<Writer>(
  fields: readonly DescField[],
  writerOf: (field: DescField) => FieldWriter<Writer>,
): (writer: Writer, value: Properties) => boolean {
  const members = fields.map((field) => ({ name: propertyOf(field), part: writerOf(field) }));
  const steps = members.map(
    (_, at) => `
      content = value[name${at}];
      if (content === undefined) isComplete = false;
      part${at}(writer, content, value);`,
  );
  return generated(
    `(writer, value) => { let content, isComplete = true; ${steps.join("")} return isComplete; }`,
    members,
    (writer, value) => {
      let isComplete = true;
      for (let at = 0; at < members.length; at++) {
        const { name, part } = members[at] as (typeof members)[number];
        const content = value[name];
        if (content === undefined) isComplete = false;
        part(writer, content, value);
      }
      return isComplete;
    },
  );
}

/** Returns a function that reads the field with a number, or returns false if there is none. */
export function fieldsReader<Reader>(
  fields: readonly DescField[],
  readerOf: (field: DescField) => FieldReader<Reader>,
): (reader: Reader, message: Draft, number: number) => boolean {
  const members = fields.map((field) => ({ name: propertyOf(field), part: readerOf(field) }));
  const byNumber = new Map(fields.map(({ number }, at) => [number, members[at]]));
  const cases = fields.map(
    ({ number }, at) => `
      case ${Math.trunc(number)}:
        content = part${at}(reader, message[name${at}], message);
        if (content !== undefined) message[name${at}] = content;
        return true;`,
  );
  return generated(
    `(reader, message, number) => {
      let content;
      switch (number) { ${cases.join("")} }
      return false;
    }`,
    members,
    (reader, message, number) => {
      const member = byNumber.get(number);
      if (member === undefined) return false;
      const content = member.part(reader, message[member.name], message);
      if (content !== undefined) message[member.name] = content;
      return true;
    },
  );
}

/** Returns a function that does what `create(message)` does. */
export function messageCreator(message: DescMessage): () => Draft {
  const empty = create(message);
  const members = Object.entries(empty).map(([name, part]: [string, unknown]) => ({ name, part }));
  const steps = members.map(({ part }, at) => {
    if (typeof part !== "object" || part instanceof Uint8Array)
      return `this[name${at}] = part${at};`;
    if (Array.isArray(part)) return `this[name${at}] = [];`;
    return `this[name${at}] = ${"case" in Object(part) ? "{ case: undefined }" : "{}"};`;
  });
  // A proto2 message inherits its defaults from the prototype.
  const creatorWith = generated<(prototype: unknown) => () => Draft>(
    `(prototype) => {
      function Message() { ${steps.join("")} }
      Message.prototype = prototype;
      return () => new Message();
    }`,
    members,
    () => () => create(message),
  );
  return creatorWith(Object.getPrototypeOf(empty));
}

function propertyOf(field: DescField): string {
  return (field.oneof ?? field).localName;
}

/** V8 does not optimize very long functions. */
const membersMax = 500;
let generatedCount = 0;

/** Compiles `source` with the variables `name0`, `part0` and so on, or else returns `loop`. */
function generated<Result>(
  source: string,
  members: readonly { readonly name: string; readonly part: unknown }[],
  loop: Result,
): Result {
  if (members.length > membersMax) return loop;
  const scope: Record<string, unknown> = {};
  for (const [at, { name, part }] of members.entries()) {
    scope[`name${at}`] = name;
    scope[`part${at}`] = part;
  }
  // Functions with equal sources would share what V8 has learned about their objects.
  return (specialized(`${source} // ${generatedCount++}`, scope) as Result | null) ?? loop;
}
