import {
  type BrokerApi,
  chunksOf,
  entriesPerStepMax,
  type Pause,
  type RequestContext,
} from "@sordini/broker";
import type { CallName, CallResponse } from "@sordini/model/calls";

/** What a method receives besides its request. The type of `encode` enforces its contract. */
export interface Scope<Name extends CallName> {
  readonly broker: BrokerApi;
  readonly context: RequestContext;
  readonly encode: (response: CallResponse<Name>, pause?: Pause) => Promise<Uint8Array>;
}

/** Encodes plain data like `JSON.stringify`, but lets other work run within long arrays. */
export async function encodeJson(response: object, pause?: Pause): Promise<Uint8Array> {
  const parts: Buffer[] = [];
  for (const part of partsOf(response)) {
    parts.push(Buffer.from(part));
    const paused = pause?.();
    if (paused !== undefined) await paused;
  }
  return Buffer.concat(parts);
}

function* partsOf(value: unknown): Generator<string> {
  let separator = "";
  if (typeof value !== "object" || value === null) {
    yield JSON.stringify(value);
  } else if (Array.isArray(value)) {
    yield "[";
    for (const chunk of chunksOf(value, entriesPerStepMax)) {
      yield separator + JSON.stringify(chunk).slice(1, -1);
      separator = ",";
    }
    yield "]";
  } else {
    yield "{";
    for (const [key, field] of Object.entries(value)) {
      if (field === undefined) continue;
      yield `${separator}${JSON.stringify(key)}:`;
      yield* partsOf(field);
      separator = ",";
    }
    yield "}";
  }
}
