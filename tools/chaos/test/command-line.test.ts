import { UsageError } from "@sordini/toolkit/flags";
import { expect, test } from "vitest";
import { help, parseChaosCommand } from "../src/command-line.ts";
import { faultKinds } from "../src/faults/catalogue.ts";
import { LogWorkload } from "../src/workloads/log.ts";

const faultNames = faultKinds.map(({ name }) => name);

function parse(line: string) {
  return parseChaosCommand(line === "" ? [] : line.split(" "));
}

test("without arguments, the log workload runs under the default faults", () => {
  expect(parse("")).toMatchObject({
    mode: "faults",
    json: false,
    help: false,
    workload: expect.any(LogWorkload),
    options: {
      minutes: 5,
      faults: ["kill", "pause", "partition"],
      recordsPerSecond: 1000,
      durability: "fsync",
      client: "sordini",
      acks: "all",
      seed: expect.any(Number),
    },
  });
});

test("every option of a kill run is parsed", () => {
  const line = "--kills 3 --target all --rate 50 --seed 0 --page-cache --history h.jsonl --json";
  expect(parse(line)).toMatchObject({
    mode: "faults",
    json: true,
    help: false,
    options: {
      kills: 3,
      target: "all",
      recordsPerSecond: 50,
      seed: 0,
      durability: "page-cache",
      client: "sordini",
      acks: "all",
      secure: false,
      historyPath: "h.jsonl",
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

test("the faults of a workload belong to the default and to all", () => {
  const own = ["kill-worker", "pause-worker"];
  expect(parse("--workload queues")).toMatchObject({
    options: { faults: ["kill", "pause", "partition", "kill-all", ...own], recordsPerSecond: 100 },
  });
  expect(parse("--workload queues --faults all")).toMatchObject({
    options: { faults: [...faultNames, ...own] },
  });
});

test("--workload scale grows and shrinks twice by default", () => {
  expect(parse("--workload scale")).toMatchObject({ mode: "scale", options: { rounds: 2 } });
  expect(parse("--workload scale --rounds 1")).toMatchObject({ options: { rounds: 1 } });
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
  for (const name of [...faultNames, "kill-member"]) expect(help).toContain(` ${name} `);
});

test.each([
  ["--kills 0", "--kills 0: expected a whole number from 1 to 1000000"],
  ["--rate fast", "--rate fast: expected a whole number from 1 to 1000000"],
  ["--seed 1.5", "--seed 1.5: expected a whole number from 0 to 281474976710656"],
  [
    "--kills 1 --target everyone",
    "--target everyone: expected one of leader, follower, controller, random, all",
  ],
  ["--kils 3", "Unknown option '--kils'"],
  ["--minutes 0", "--minutes 0: expected a number above 0, up to 10080"],
  ["--minutes 1e3", "--minutes 1e3: expected a number above 0, up to 10080"],
  ["--faults kill,kil", "--faults kil: expected one of kill, kill-all, pause"],
  ["--faults kill-worker", "--faults kill-worker: expected one of"],
  ["--minutes 1 --kills 3", "--minutes cannot be combined with --kills"],
  ["--target leader", "--target requires --kills"],
  ["--workload group", "--workload group: expected one of log, transactions, groups, queues"],
  ["--workload streams --secure", "--secure cannot be combined with --workload streams"],
  ["--workload scale --kills 3", "--kills cannot be combined with --workload scale"],
  ["--rounds 3", "--rounds requires --workload scale"],
  ["--workload security --minutes 1", "--minutes cannot be combined with --workload security"],
  ["--upgrade-from main --secure", "--secure cannot be combined with --upgrade-from"],
  ["--workload groups --members sordini+x", "--members x: expected one of sordini, kafkajs"],
  ["--workload groups --members kafkajs,confluent-kafka", "have no assignor in common"],
  ["--members kafkajs", "--members requires --workload groups"],
  ["--upgrade-from main --minutes 1", "--minutes cannot be combined with --upgrade-from"],
  ["--acks 0", "--acks 0: expected one of all, 1"],
  ["--acks 1 --workload groups", "--acks requires --workload log"],
  ["--acks 1 --client kafkajs", "--client cannot be combined with --acks 1"],
  ["50", "Unexpected argument '50'"],
])("%s is rejected", (line, message) => {
  expect(() => parse(line)).toThrow(UsageError);
  expect(() => parse(line)).toThrow(message);
});
