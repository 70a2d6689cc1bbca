// This file generates the records of the serdes' and the console's rows.

const words = ["amber", "birch", "cedar", "delta", "ember", "fjord", "grove", "harbor", "inlet"];

export type Line = ReturnType<typeof lineAt>;

/** Returns a flat record of eight fields, whose JSON has about 150 bytes. */
export function lineAt(index: number) {
  const word = (step: number): string => words[(index * step) % words.length] as string;
  return {
    id: `order-${index}`,
    customer: `customer-${(index * 4099) % 10_000}`,
    cents: (index * 37) % 100_000,
    weight: (index % 1009) / 8,
    paid: index % 3 === 0,
    city: word(1),
    note: `${word(2)} ${word(4)} ${word(5)}`,
    count: index % 50,
  };
}

/** Returns a nested record of 35 lines, whose JSON has about 5 kB. */
export function basketAt(index: number) {
  const { city, note } = lineAt(index);
  const lines = Array.from({ length: 35 }, (_, line) => lineAt(35 * index + line));
  return { id: `basket-${index}`, address: { street: note, city }, lines };
}
