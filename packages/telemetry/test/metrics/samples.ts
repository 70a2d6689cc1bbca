export interface Sample {
  readonly name: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

const sampleLine = /^(\w+)(?:\{((?:\w+="(?:[^"\\\n]|\\["\\n])*",?)+)\})? (\S+)$/;
const labelPair = /(\w+)="((?:[^"\\]|\\.)*)"/g;

/** The samples of one or more scrapes. */
export class Samples {
  readonly all: readonly Sample[];

  constructor(all: readonly Sample[]) {
    this.all = all;
  }

  /** Parses one scrape, and throws if a line is malformed or a metric or series appears twice. */
  static parse(text: string): Samples {
    const lines = text.split("\n").filter((line) => line !== "");
    const types = lines.filter((line) => line.startsWith("# TYPE"));
    requireDistinct(types);
    const samples = lines.filter((line) => !line.startsWith("#")).map(parseLine);
    const series = samples.map(({ name, labels }) => JSON.stringify([name, labels]));
    requireDistinct(series);
    return new Samples(samples);
  }

  /** Returns the values of the series that have at least these labels. */
  values(name: string, labels: Readonly<Record<string, string | number>> = {}): number[] {
    const wanted = Object.entries(labels);
    return this.all
      .filter((sample) => sample.name === name)
      .filter((sample) => wanted.every(([key, value]) => sample.labels[key] === String(value)))
      .toSorted((a, b) => Number(a.labels["partition"] ?? 0) - Number(b.labels["partition"] ?? 0))
      .map(({ value }) => value);
  }

  sum(name: string, labels: Readonly<Record<string, string | number>> = {}): number {
    return this.values(name, labels).reduce((sum, value) => sum + value, 0);
  }
}

function requireDistinct(items: readonly string[]): void {
  const seen = new Set<string>();
  for (const item of items) {
    if (seen.has(item)) throw new Error(`Repeated: ${item}`);
    seen.add(item);
  }
}

function parseLine(line: string): Sample {
  const [, name, pairs = "", value] = sampleLine.exec(line) ?? [];
  if (name === undefined || Number.isNaN(Number(value))) throw new Error(`Malformed: ${line}`);
  const labels = [...pairs.matchAll(labelPair)].map(([, key = "", escaped = ""]) => {
    return [key, escaped.replaceAll(/\\(.)/g, (_, next: string) => (next === "n" ? "\n" : next))];
  });
  return { name, labels: Object.fromEntries(labels) as Sample["labels"], value: Number(value) };
}
