/** Escapes text for use in HTML content and attributes. */
export function escaped(text: string): string {
  const entities: Record<string, string> = {
    "&": "&amp;",
    "<": "&lt;",
    ">": "&gt;",
    '"': "&quot;",
    "'": "&#39;",
  };
  return text.replace(/[&<>"']/g, (character) => entities[character] ?? character);
}

/** Attributes are written in the given order, and numbers are rounded to one decimal. */
export type Attributes = Readonly<Record<string, string | number>>;

/** Renders one element. `content` is markup and is not escaped. */
export function element(name: string, attributes: Attributes, content = ""): string {
  const written = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === "number" ? tenth(value) : escaped(value)}"`,
  );
  return `<${name}${written.join("")}>${content}</${name}>`;
}

/** Renders a tooltip for the enclosing SVG element. */
export function tooltip(text: string): string {
  return element("title", {}, escaped(text));
}

export function tenth(value: number): string {
  return String(Math.round(value * 10) / 10);
}

/** Returns a tick interval of 1, 2 or 5 times a power of ten, for about `count` ticks to `max`. */
export function niceStep(max: number, count: number): number {
  const raw = Math.max(max, Number.EPSILON) / count;
  const power = 10 ** Math.floor(Math.log10(raw));
  const factor = [1, 2, 5, 10].find((candidate) => candidate * power >= raw) ?? 10;
  return factor * power;
}
