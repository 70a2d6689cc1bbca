/** A request in which one field has another value, which is often invalid. */
export interface Variation {
  readonly label: string;
  readonly request: object;
}

/** Other ids and ports could not be encoded, and a short timeout would race with the refusal. */
const fixedFields = new Set(["topicId", "topicIds", "voterDirectoryId", "port", "timeoutMs"]);

/** Varies each field of a request in turn: empty, negative, unknown and repeated values. */
export function variationsOfRequest(request: object): Variation[] {
  return Array.from(vary(request, []), ([label, varied]) => ({ label, request: varied as object }));
}

function* vary(value: unknown, path: readonly string[]): Generator<[string, unknown]> {
  const field = path.at(-1) ?? "";
  if (value === null || fixedFields.has(field)) return;
  for (const [description, other] of replacementsOf(value, field)) {
    yield [`${path.join(".")} ${description}`, other];
  }
  if (Array.isArray(value)) {
    for (const [label, first] of vary(value[0], path)) yield [label, value.with(0, first)];
  } else if (typeof value === "object" && !(value instanceof Uint8Array)) {
    for (const [key, child] of Object.entries(value)) {
      for (const [label, varied] of vary(child, [...path, key])) {
        yield [label, { ...value, [key]: varied }];
      }
    }
  }
}

function replacementsOf(value: unknown, field: string): [description: string, value: unknown][] {
  if (value instanceof Uint8Array) return [["= garbage", new Uint8Array(3)]];
  if (Array.isArray(value)) {
    if (value.length === 0) return [];
    return [
      ["= []", []],
      ["twice", [...value, ...value]],
    ];
  }
  if (typeof value === "boolean") return [[`= ${!value}`, !value]];
  if (typeof value === "number") {
    return [-1, 99].filter((other) => other !== value).map((other) => [`= ${other}`, other]);
  }
  if (typeof value !== "string") return [];
  const texts = field === "value" ? ["no such value", null] : ["", "no such name"];
  return texts.map((text) => [`= ${JSON.stringify(text)}`, text]);
}
