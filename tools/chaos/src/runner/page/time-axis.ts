import { element, niceStep, tenth } from "./svg.ts";

/** The width of the left margin, which holds the row labels. */
const left = 128;
const width = 1080;
const right = 12;

/** A time interval, in milliseconds since the start of the run. */
export interface Interval {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface TimeAxisOptions {
  readonly endMs: number;
  /** The intervals to shade in every chart, so that faults line up with their effects. */
  readonly shaded: readonly Interval[];
}

/** The horizontal axis that all charts of the page share. */
export class TimeAxis {
  readonly width = width;
  readonly left = left;
  readonly #endMs: number;
  readonly #shaded: readonly Interval[];

  constructor({ endMs, shaded }: TimeAxisOptions) {
    this.#endMs = Math.max(endMs, 1);
    this.#shaded = shaded;
  }

  get end(): number {
    return width - right;
  }

  x(ms: number): number {
    return left + (Math.min(Math.max(ms, 0), this.#endMs) / this.#endMs) * (this.end - left);
  }

  /** Returns the position and width of a bar. A minimum width keeps short bars visible. */
  span({ fromMs, toMs }: Interval): { readonly x: number; readonly width: number } {
    return { x: this.x(fromMs), width: Math.max(2, this.x(toMs) - this.x(fromMs)) };
  }

  /** Renders a row label in the left margin. */
  name(text: string, y: number): string {
    return element("text", { class: "name", x: left - 10, y, "text-anchor": "end" }, text);
  }

  /** Renders a complete chart, including its time axis. */
  chart(title: string, height: number, content: string): string {
    const viewBox = `0 -4 ${width} ${height + 26}`;
    const svg = element(
      "svg",
      { viewBox, role: "img", "aria-label": title },
      this.#grid(height) + content,
    );
    return element("figure", {}, element("figcaption", {}, title) + svg);
  }

  /** Renders the shaded intervals, the vertical grid lines and the time labels. */
  #grid(height: number): string {
    const step = niceStep(this.#endMs / 1000, 10);
    const parts = this.#shaded.map((interval) =>
      element("rect", { class: "episode", y: 0, height, ...this.span(interval) }),
    );
    for (let second = 0; second * 1000 <= this.#endMs; second += step) {
      const x = this.x(second * 1000);
      parts.push(element("line", { class: "grid", x1: x, y1: 0, x2: x, y2: height }));
      const label = { class: "tick", x, y: height + 14, "text-anchor": "middle" };
      parts.push(element("text", label, `${tenth(second)} s`));
    }
    return parts.join("");
  }
}
