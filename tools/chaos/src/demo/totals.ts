import { isDeepStrictEqual } from "node:util";

/** The number of flights and their distance in miles, for each airport. */
export class Totals {
  flights = 0;
  miles = 0;
  readonly #airports = new Map<string, { flights: number; miles: number }>();

  get airports(): number {
    return this.#airports.size;
  }

  add(airport: string, miles: number): void {
    const before = this.#of(airport);
    this.#airports.set(airport, { flights: before.flights + 1, miles: before.miles + miles });
    this.flights += 1;
    this.miles += miles;
  }

  /** Returns one message for each airport whose totals are not the expected ones. */
  differencesFrom(expected: Totals): string[] {
    const airports = new Set([...expected.#airports.keys(), ...this.#airports.keys()]);
    return [...airports].flatMap((airport) => {
      const [found, wanted] = [this.#of(airport), expected.#of(airport)];
      if (isDeepStrictEqual(found, wanted)) return [];
      return (
        `${airport} has ${found.miles} miles in ${found.flights} flights, ` +
        `but should have ${wanted.miles} in ${wanted.flights}`
      );
    });
  }

  #of(airport: string) {
    return this.#airports.get(airport) ?? { flights: 0, miles: 0 };
  }
}
