/** A thrown value as text. Each part is well-formed, and within `errorLengthsMax`. */
export interface ErrorText {
  readonly name: string;
  readonly message: string;
  /** The stack trace, followed by a section that starts with "Caused by: " for each cause. */
  readonly stack: string;
}

/** The limits of an `ErrorText`, in UTF-16 code units. */
export const errorLengthsMax = { name: 1_000, message: 1_000, stack: 4_000 } as const;

/** The most errors in one stack, including the thrown one. */
const errorsMax = 8;

/** What is shown of an object that is not an error, such as an HTTP response. */
const shownProperties = ["name", "message", "code", "status", "statusCode"];

type Inspect = (value: unknown) => string;

/**
 * Converts any thrown value to text, and never throws. The causes are the chain of `cause` and the
 * `errors` of an AggregateError. No other property but `code` is included, because the errors of
 * HTTP clients often hold credentials.
 *
 * @param inspect Formats a value that is neither an error nor a string, like `util.inspect`.
 */
export function describeError(thrown: unknown, inspect: Inspect): ErrorText {
  const sections: string[] = [];
  const seenLines = new Set<string>();
  let first: ErrorText | undefined;
  // The loop also visits what it adds, and the set ends a cycle of causes.
  const errors = new Set([thrown]);
  for (const error of errors) {
    const { causes, ...text } = readError(error, inspect);
    const lines = text.stack.split("\n");
    // A cause often ends with the frames of the error that wraps it. Its first frame always stays.
    while (lines.length > 2 && seenLines.has(lines.at(-1) as string)) lines.pop();
    for (const line of lines) seenLines.add(line);
    sections.push((first === undefined ? "" : "Caused by: ") + lines.join("\n"));
    first ??= text;
    for (const cause of causes) if (errors.size < errorsMax) errors.add(cause);
  }
  return { ...(first as ErrorText), stack: joinWithinLimit(sections) };
}

function readError(error: unknown, inspect: Inspect): ErrorText & { causes: unknown[] } {
  const textOf = (value: unknown, lengthMax: number) =>
    shownTextOf(value, inspect).slice(0, lengthMax).toWellFormed();
  try {
    if (!isError(error)) return withoutFrames(textOf(error, errorLengthsMax.message));
    const name = textOf(error.name, errorLengthsMax.name);
    const message = textOf(error.message, errorLengthsMax.message);
    const { code, cause, stack } = error as Error & { code?: unknown };
    // The stack's own heading is not used, because it can be huge, or older than the message.
    const label = typeof code === "string" && !message.includes(code) ? `${name} [${code}]` : name;
    const frames = typeof stack === "string" ? (stack.match(/^ {4}at .*/gm) ?? []) : [];
    const others: unknown[] = error instanceof AggregateError ? error.errors : [];
    return {
      name,
      message,
      stack: [message === "" ? label : `${label}: ${message}`, ...frames].join("\n"),
      causes: [cause, ...others.slice(0, errorsMax)].filter((each) => (each ?? null) !== null),
    };
  } catch {
    // A getter, a proxy or a custom inspect method has thrown.
    return withoutFrames("A value was thrown that cannot be converted to text");
  }
}

/** `instanceof` alone misses the errors of another realm, such as those of Node under Jest. */
function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

function shownTextOf(value: unknown, inspect: Inspect): string {
  if (typeof value === "string") return value;
  if (Object(value) !== value) return inspect(value);
  const shown = shownProperties
    .map((name): [string, unknown] => [name, Reflect.get(value as object, name)])
    .filter(([, each]) => typeof each === "string" || typeof each === "number");
  if (shown.length === 0) return "An object that is not an Error and has no message";
  return inspect(Object.fromEntries(shown));
}

function withoutFrames(message: string) {
  return { name: "Error", message, stack: message, causes: [] };
}

/** Gives each section a portion of the limit, so that a long stack cannot hide the root cause. */
function joinWithinLimit(sections: readonly string[]): string {
  let remaining = errorLengthsMax.stack - sections.length;
  let lengthMax = remaining;
  for (const [index, { length }] of sections.toSorted((a, b) => a.length - b.length).entries()) {
    lengthMax = Math.floor(remaining / (sections.length - index));
    if (length > lengthMax) break;
    remaining -= length;
  }
  return sections
    .map((text) => (text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text))
    .join("\n")
    .toWellFormed();
}
