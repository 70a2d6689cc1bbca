// A run selects each result by the times that it covers. For most results that is only their own
// time, but one that comes from a window or from a join of two streams covers more. Such a cover
// stays with a result through all later operators, stores and repartition topics. A live app has
// no covers, so they are no part of its stored formats.

import type { Span } from "../contracts/range.ts";
import type { Meta, WindowMeta } from "../types/stream.ts";
import type { OperatorFactory } from "./stateless.ts";

/** This is a symbol, so that callbacks see the same fields in a run as in the live app. */
const coverKey = Symbol("cover");
/** The lines that can follow a stored value are JSON, so none of them starts like this. */
const coverLine = "\ncover ";

type CoveredMeta = Meta & { readonly [coverKey]?: Span };

/** Returns undefined if the message covers only its own time. */
export function coverOf(meta: CoveredMeta): Span | undefined {
  return meta[coverKey];
}

export function withCover(meta: Meta, cover: Span | undefined): CoveredMeta {
  return cover === undefined ? meta : { ...meta, [coverKey]: cover };
}

/** Returns the smallest span that contains a time, and the given spans. */
export function spanAround(timeMs: number, ...spans: readonly (Span | undefined)[]): Span {
  let [fromMs, untilMs] = [timeMs, timeMs + 1];
  for (const span of spans) {
    fromMs = Math.min(fromMs, span?.fromMs ?? timeMs);
    untilMs = Math.max(untilMs, span?.untilMs ?? timeMs);
  }
  return { fromMs, untilMs };
}

/** Passes on the messages whose cover overlaps a span. It gives a window's results their cover. */
export function selectSpan({ fromMs, untilMs }: Span): OperatorFactory {
  return (context) => ({
    process(message) {
      const { meta } = message;
      const cover = coverOf(meta) ?? windowOf(meta);
      const times = spanAround(meta.timeMs, cover);
      if (Math.max(times.fromMs, fromMs) >= Math.min(times.untilMs, untilMs)) return;
      context.emit(
        cover === coverOf(meta) ? message : { ...message, meta: withCover(meta, cover) },
      );
    },
  });
}

/** Adds a last line with the message's cover, if it has one, to the message's stored text. */
export function appendCover(text: string, meta: Meta): string {
  const cover = coverOf(meta);
  return cover === undefined ? text : text + coverLine + JSON.stringify(cover);
}

/** Reverses `appendCover`. */
export function splitCover(stored: string): readonly [text: string, cover: Span | undefined] {
  const start = stored.indexOf(coverLine);
  if (start === -1) return [stored, undefined];
  return [stored.slice(0, start), JSON.parse(stored.slice(start + coverLine.length)) as Span];
}

/** Returns the window of a result. A session's span also includes its end, the result's time. */
function windowOf(meta: Meta | WindowMeta): Span | undefined {
  if (!("endMs" in meta)) return undefined;
  return spanAround(meta.timeMs, { fromMs: meta.startMs, untilMs: meta.endMs });
}
