import { type ErrorName, hasTooManyJsonValues, jsonValuesMax, quoted } from "@sordini/base";
import type { HonoRequest } from "hono";
import * as v from "valibot";
import { RestError, unsupported } from "./errors.ts";
import { checkContentType } from "./media-types.ts";

const int32Max = 2 ** 31 - 1;

/** Reads the parts of a request. Each member throws a RestError if its part is invalid. */
export class RestRequest {
  readonly #http: HonoRequest<string>;

  constructor(http: HonoRequest<string>) {
    this.#http = http;
  }

  /** Aborts when the client disconnects. */
  get signal(): AbortSignal {
    return this.#http.raw.signal;
  }

  get subject(): string {
    return withoutContext(this.#parameter("subject"));
  }

  /** The subject of a setting, or null for the global setting. */
  get scope(): string | null {
    return this.subject === "" ? null : this.subject;
  }

  get version(): number | "latest" {
    const text = this.#parameter("version");
    if (text === "latest" || text === "-1") return "latest";
    const version = toInteger(text);
    if (version !== null && version > 0) return version;
    const message = `The version must be from 1 to ${int32Max} or "latest", got ${quoted(text)}`;
    throw new RestError("INVALID_SCHEMA_VERSION", message);
  }

  get id(): number {
    // Clients add the subject to select its context.
    withoutContext(this.query("subject"));
    const text = this.#parameter("id");
    const id = toInteger(text);
    if (id !== null) return id;
    throw new RestError("SCHEMA_NOT_FOUND", `Schema ${quoted(text)} not found: an id is a number`);
  }

  get guid(): string {
    return this.#parameter("guid");
  }

  get subjectPrefix(): string {
    // ":*:" selects all contexts, and the default context is the only one.
    return withoutContext(this.query("subjectPrefix").replace(/^:\*:/, ""));
  }

  /** The range of a list that the client wants. A limit that is not positive means no limit. */
  get page(): { readonly offset: number; readonly limit: number | undefined } {
    const limit = this.#integer("limit");
    return { offset: Math.max(0, this.#integer("offset")), limit: limit > 0 ? limit : undefined };
  }

  /** Returns the requested page of a list. */
  pageOf<T>(items: readonly T[]): T[] {
    const { offset, limit = items.length } = this.page;
    return items.slice(offset, offset + limit);
  }

  /** Returns a query parameter, or "" if it is absent. */
  query(name: string): string {
    return this.#http.query(name) ?? "";
  }

  /** Returns all values of a query parameter that may be repeated. */
  queries(name: string): string[] {
    return this.#http.queries(name) ?? [];
  }

  /** Throws if the request uses a query parameter that belongs to a feature that Sordini lacks. */
  refuse(name: string, feature: string): void {
    if (this.queries(name).every((value) => ["", "false"].includes(value.toLowerCase()))) return;
    throw unsupported(`${feature}; remove the parameter ${name}`);
  }

  /** Returns a boolean query parameter. Python's client writes "True" and "False". */
  flag(name: string): boolean {
    const text = this.query(name).toLowerCase();
    if (text === "true" || text === "false" || text === "") return text === "true";
    throw new RestError(400, `The parameter ${name} must be true or false, got ${quoted(text)}`);
  }

  /** Parses the body as JSON. If it does not match `shape`, the error is `errorName`. */
  async body<Shape extends v.GenericSchema>(
    shape: Shape,
    errorName: ErrorName,
  ): Promise<v.InferOutput<Shape>> {
    checkContentType(this.#http.header("Content-Type"));
    const result = v.safeParse(shape, parseJson(await this.#http.text()), { abortEarly: true });
    if (result.success) return result.output;
    const [issue] = result.issues;
    const field = v.getDotPath(issue);
    if (field === null) throw new RestError(errorName, "The body must be a JSON object");
    const problem = issue.input === undefined ? "is missing" : issue.message;
    throw new RestError(errorName, `The field "${field}" ${problem}`);
  }

  #parameter(name: string): string {
    return this.#http.param(name) ?? "";
  }

  #integer(name: string): number {
    const text = this.query(name);
    const value = text === "" ? 0 : toInteger(text);
    if (value !== null) return value;
    throw new RestError(400, `The parameter ${name} must be an integer, got ${quoted(text)}`);
  }
}

/**
 * Confluent's clients may qualify a subject as `:.context:subject`. This removes the name of the
 * default context, which is `:.:`, and throws for any other.
 */
export function withoutContext(subject: string): string {
  if (subject.startsWith(":.:")) return subject.slice(":.:".length);
  if (!subject.startsWith(":.")) return subject;
  throw unsupported(`contexts, and the subject ${quoted(subject)} names one`);
}

function toInteger(text: string): number | null {
  return /^-?\d+$/.test(text) && Math.abs(Number(text)) <= int32Max ? Number(text) : null;
}

function parseJson(text: string): unknown {
  if (hasTooManyJsonValues(text)) {
    throw new RestError(400, `The body must have at most ${jsonValuesMax} JSON values`);
  }
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new RestError(400, `The body is not valid JSON: ${(error as SyntaxError).message}`);
  }
}
