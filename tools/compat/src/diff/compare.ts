import type { Json, JsonObject } from "./normalize.ts";
import type { Observation } from "./session.ts";

/** A deliberate or known difference from Kafka. The four texts appear in the documentation. */
export interface AcceptedDifference {
  readonly request: string;
  readonly kafka: string;
  readonly sordini: string;
  readonly reason: string;
  /**
   * The lines of `findDifferences` that this entry explains. `*` matches any text. `{a,b}` expands
   * to one pattern per alternative, as in a shell. A pattern that matches no line fails the test.
   */
  readonly patterns: readonly string[];
}

export interface Verdict {
  /** The lines that no entry explains. */
  readonly unexpected: readonly string[];
  /** The patterns that explain no line. */
  readonly stale: readonly string[];
  /** The number of lines that each entry explains. */
  readonly counts: ReadonlyMap<AcceptedDifference, number>;
}

/**
 * Compares the responses of one scenario. Returns one line per field that differs:
 * `API vVERSION | LABEL | FIELD: KAFKA -> SORDINI`.
 */
export function findDifferences(responses: {
  readonly kafka: readonly Observation[];
  readonly sordini: readonly Observation[];
}): string[] {
  const kafka = byRequest(responses.kafka);
  const sordini = byRequest(responses.sordini);
  return [...new Set([...kafka.keys(), ...sordini.keys()])].flatMap((request) => {
    if (!kafka.has(request) || !sordini.has(request)) {
      return `${request} | the scenario and its recording disagree; run npm run compat:diff`;
    }
    const lines = compareValues("response", kafka.get(request), sordini.get(request));
    return lines.map((line) => `${request} | ${line.replace(/^response\./, "")}`);
  });
}

/** Sorts the lines of `findDifferences` into accepted and unexpected ones. */
export function classify(
  differences: readonly string[],
  accepted: readonly AcceptedDifference[],
): Verdict {
  const unexpected = new Set(differences);
  const stale: string[] = [];
  const counts = new Map<AcceptedDifference, number>();
  for (const entry of accepted) {
    for (const pattern of entry.patterns.flatMap(expandBraces)) {
      const expression = toRegExp(pattern);
      const matched = differences.filter((line) => expression.test(line));
      if (matched.length === 0) stale.push(pattern);
      const explained = matched.filter((line) => unexpected.delete(line));
      counts.set(entry, (counts.get(entry) ?? 0) + explained.length);
    }
  }
  return { unexpected: [...unexpected], stale, counts };
}

function byRequest(observations: readonly Observation[]): Map<string, Json> {
  const responses = new Map<string, Json>();
  for (const { api, version, label, response } of observations) {
    const request = `${api} v${version} | ${label}`;
    if (responses.has(request)) throw new Error(`Two requests have the label "${request}"`);
    responses.set(request, response);
  }
  return responses;
}

function compareValues(path: string, kafka: Json | undefined, sordini: Json | undefined): string[] {
  if (!isObject(kafka) || !isObject(sordini)) {
    if (JSON.stringify(kafka) === JSON.stringify(sordini)) return [];
    return [`${path}: ${show(kafka)} -> ${show(sordini)}`];
  }
  // When the outcomes differ, the other fields of the two results are not comparable.
  const { errorCode: kafkaError = "NONE" } = kafka;
  const { errorCode: sordiniError = "NONE" } = sordini;
  if (kafkaError !== sordiniError) {
    return compareValues(`${path}.errorCode`, kafkaError, sordiniError);
  }
  const keys = new Set([...Object.keys(kafka), ...Object.keys(sordini)]);
  return [...keys].flatMap((key) => compareValues(`${path}.${key}`, kafka[key], sordini[key]));
}

function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function show(value: Json | undefined): string {
  if (value === undefined) return "absent";
  return typeof value === "string" && value !== "" ? value : JSON.stringify(value);
}

/** Braces around JSON are left alone, because they contain a quote or no comma. */
function expandBraces(pattern: string): string[] {
  const [braces, choices] = /\{([^{}"]*,[^{}"]*)\}/.exec(pattern) ?? [];
  if (braces === undefined || choices === undefined) return [pattern];
  return choices
    .split(",")
    .flatMap((choice) => expandBraces(pattern.replace(braces, () => choice)));
}

function toRegExp(pattern: string): RegExp {
  const source = pattern.replaceAll(/[.+?^$(){}|[\]\\]/g, "\\$&").replaceAll("*", ".*");
  return new RegExp(`^${source}$`, "s");
}
