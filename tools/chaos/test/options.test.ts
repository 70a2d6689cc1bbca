import { UsageError } from "@sordini/toolkit/flags";
import { expect, test } from "vitest";
import { faultNames } from "../src/faults/catalogue.ts";
import { help, parseChaosCommand } from "../src/options.ts";

function parse(line: string) {
  return parseChaosCommand(line === "" ? [] : line.split(" "));
}

test("without arguments, the run kills one node at a time", () => {
  expect(parse("")).toMatchObject({
    mode: "kills",
    json: false,
    help: false,
    options: {
      kills: 10,
      target: "random",
      recordsPerSecond: 1000,
      durability: "fsync",
      client: "sordini",
      historyPath: null,
      seed: expect.any(Number),
    },
  });
});

test("every option of a kill run is parsed", () => {
  const line = "--kills 3 --target all --rate 50 --seed 0 --page-cache --history h.jsonl --json";
  expect(parse(line)).toEqual({
    mode: "kills",
    json: true,
    help: false,
    options: {
      kills: 3,
      target: "all",
      recordsPerSecond: 50,
      seed: 0,
      durability: "page-cache",
      client: "sordini",
      secure: false,
      historyPath: "h.jsonl",
    },
  });
});

test("--minutes selects a timed run with the default faults", () => {
  expect(parse("--minutes 20")).toMatchObject({
    mode: "timed",
    options: {
      minutes: 20,
      faults: ["kill", "pause", "partition"],
      recordsPerSecond: 1000,
      durability: "fsync",
      client: "sordini",
      historyPath: null,
      reportPath: null,
    },
  });
});

test.each([
  ["none", []],
  ["all", faultNames],
  ["power-loss,kill,kill", ["power-loss", "kill"]],
])("--faults %s", (text, faults) => {
  const line = `--minutes 0.5 --seed 3 --faults ${text} --report r.html`;
  expect(parse(line)).toMatchObject({
    options: { minutes: 0.5, seed: 3, faults, reportPath: "r.html" },
  });
});

test("--members is parsed into lineups", () => {
  expect(parse("--workload groups --members sordini,sordini+kafkajs")).toMatchObject({
    mode: "groups",
    options: { minutes: 10, lineups: [["sordini"], ["sordini", "kafkajs"]] },
  });
});

test("--workload transactions takes the options of a timed run", () => {
  expect(parse("--workload transactions --faults kill")).toMatchObject({
    mode: "transactions",
    options: { minutes: 5, faults: ["kill"] },
  });
});

test("--workload scale grows and shrinks twice by default", () => {
  expect(parse("--workload scale")).toMatchObject({ mode: "scale", options: { rounds: 2 } });
  expect(parse("--workload scale --rounds 1")).toMatchObject({ options: { rounds: 1 } });
});

test("--workload streams makes 30 kills by default", () => {
  expect(parse("--workload streams")).toMatchObject({ mode: "streams", options: { kills: 30 } });
});

test("--workload security ends with 20 kills by default", () => {
  expect(parse("--workload security")).toMatchObject({ mode: "security", options: { kills: 20 } });
  expect(parse("--workload security --kills 2")).toMatchObject({ options: { kills: 2 } });
});

test.each([
  "",
  "--minutes 1 ",
  "--workload groups ",
  "--workload transactions ",
  "--workload scale ",
])("%s--secure selects a secure cluster", (line) =>
  expect(parse(`${line}--secure`)).toMatchObject({ options: { secure: true } }),
);

test("--help names every fault", () => {
  for (const name of faultNames) expect(help).toContain(` ${name} `);
});

test.each([
  ["--kills 0", "--kills 0: expected a whole number from 1 to 1000000"],
  ["--rate fast", "--rate fast: expected a whole number from 1 to 1000000"],
  ["--seed 1.5", "--seed 1.5: expected a whole number from 0 to 281474976710656"],
  [
    "--target everyone",
    "--target everyone: expected one of leader, follower, controller, random, all",
  ],
  ["--kils 3", "Unknown option '--kils'"],
  ["--minutes 0", "--minutes 0: expected a number above 0, up to 10080"],
  ["--minutes 1e3", "--minutes 1e3: expected a number above 0, up to 10080"],
  ["--minutes 1 --faults kil", '--faults kil: unknown fault "kil"; expected kill, kill-all, pause'],
  ["--minutes 1 --kills 3", "--kills cannot be combined with --minutes"],
  ["--faults kill", "--faults requires --minutes"],
  [
    "--workload group",
    "--workload group: expected groups, transactions, streams, queues, scale or security",
  ],
  ["--workload streams --secure", "--secure cannot be combined with --workload streams"],
  ["--workload scale --kills 3", "--kills cannot be combined with --workload scale"],
  ["--rounds 3", "--rounds requires --workload scale"],
  ["--workload security --minutes 1", "--minutes cannot be combined with --workload security"],
  ["--upgrade-from main --secure", "--secure cannot be combined with --upgrade-from"],
  ["--workload transactions --kills 3", "--kills cannot be combined with --workload transactions"],
  ["--workload groups --kills 3", "--kills cannot be combined with --workload groups"],
  ["--workload groups --members sordini+", 'unknown client ""; expected sordini, kafkajs'],
  ["--workload groups --members kafkajs,confluent-kafka", "have no assignor in common"],
  ["--members kafkajs", "--members requires --workload groups"],
  ["--upgrade-from main --minutes 1", "--minutes cannot be combined with --upgrade-from"],
  ["50", "Unexpected argument '50'"],
])("%s is rejected", (line, message) => {
  expect(() => parse(line)).toThrow(UsageError);
  expect(() => parse(line)).toThrow(message);
});
