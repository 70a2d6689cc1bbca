import { expect, test } from "vitest";
import { catalog } from "../src/catalog.ts";
import { fullSettings, parseOptions, selectRows, UsageError } from "../src/options.ts";
import { publishedNames } from "../src/published.ts";
import { expectedSeconds } from "../src/rounds.ts";
import { kafka } from "../src/systems/clusters.ts";
import { ownVersion } from "../src/systems/versions.ts";

const parse = (line: string) => parseOptions(line.split(" ").filter((word) => word !== ""));
const namesOf = (...names: string[]) => selectRows(catalog, names).map(({ name }) => name);

test("the default is one round of the writes", () => {
  expect(parse("")).toMatchObject({ names: ["writes"], roundsMax: 1, settings: fullSettings });
});

test("only a comparison with a commit has rounds, and an option overrides its defaults", () => {
  expect(parse("--beside main --seconds 0.5")).toMatchObject({
    roundsMax: 6,
    settings: { seconds: 0.5, samples: 1 },
  });
  expect(parse("--beside main --beside kafka").roundsMax).toBe(1);
});

test.each([
  ["--rounds 1.5", "--rounds 1.5: expected an integer from 1 to 99"],
  ["--seconds 0", "--seconds 0: expected a number from 0.1 to 60"],
  ["--warm-up 8s", "--warm-up 8s: expected a number"],
  ["--report", "--report needs --results FILE"],
  ["--fast", "Unknown option '--fast'"],
])("%s is refused", (line, message) => {
  expect(() => parse(line)).toThrow(UsageError);
  expect(() => parse(line)).toThrow(message);
});

test("names and groups select rows once each, in the order of the catalog", () => {
  expect(namesOf("console", "json-lz4", "console-search")).toEqual([
    "json-lz4",
    "console-filter",
    "console-search",
  ]);
  expect(() => namesOf("json")).toThrow("json is neither a row nor a group");
});

test("no two rows, and no row and group, have the same name", () => {
  const names = [...namesOf(), ...new Set(catalog.flatMap(({ groups }) => groups))];
  expect(new Set(names).size).toBe(names.length);
});

test("the published rows exist, run beside Kafka, and are expected to fit in half an hour", () => {
  expect(namesOf("published").toSorted()).toEqual(publishedNames.toSorted());
  const { names, beside, settings, roundsMax } = parse("published");
  expect(beside).toEqual(["kafka"]);
  const systems = [ownVersion("Sordini", { isBuilt: true }), kafka];
  const plan = { rows: selectRows(catalog, names), systems, settings, roundsMax };
  expect(expectedSeconds(plan, { roundsOf: () => [], add: () => undefined })).toBeLessThan(1800);
});
