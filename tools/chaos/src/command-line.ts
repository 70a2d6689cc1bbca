import { parseArgs } from "node:util";
import { parseMinutes, refuse, UsageError, wholeNumber } from "@sordini/toolkit/flags";
import { faultKinds } from "./faults/catalogue.ts";
import type { FaultKind } from "./faults/fault.ts";
import { targets } from "./faults/kill.ts";
import { generatorNames } from "./load/generators/catalogue.ts";
import type { KillOptions, RunOptions, TimedOptions } from "./runner/options.ts";
import type { Workload } from "./runner/workload.ts";
import type { ScaleOptions } from "./scale/scale-run.ts";
import type { UpgradeOptions } from "./upgrade/upgrade-run.ts";
import { type WorkloadKind, workloadKinds } from "./workloads/catalogue.ts";
import { memberClients } from "./workloads/groups/members/catalogue.ts";

type Run =
  | {
      readonly mode: "faults";
      readonly options: TimedOptions | KillOptions;
      readonly workload: Workload;
    }
  | { readonly mode: "scale"; readonly options: ScaleOptions }
  | { readonly mode: "upgrade"; readonly options: UpgradeOptions }
  | { readonly mode: "security"; readonly options: KillOptions };

export type ChaosCommand = Run & { readonly json: boolean; readonly help: boolean };

const defaultFaults = ["kill", "pause", "partition"];
const defaultMembers = "kafkajs,kafkajs+confluent-kafka-848+sordini,sordini,confluent-kafka";

const faultLine = ({ name, description }: FaultKind) => `    ${name.padEnd(18)}${description}`;
const workloadLines = Object.entries(workloadKinds).flatMap(([name, { description, create }]) => [
  `  ${name.padEnd(20)}${description}`,
  ...create({ lineups: [], lineupMs: 0 }).faults.map(faultLine),
]);

export const help = `Injects faults into a real cluster under load, and checks for data loss.

Usage: npm run chaos -- [--workload NAME] [--minutes M] [--faults LIST] [options]
       npm run chaos -- [--workload NAME] --kills N [--target ROLE] [options]
       npm run chaos -- --workload scale [--rounds N] [options]
       npm run chaos -- --workload security [--kills N] [--target ROLE] [options]
       npm run chaos -- --upgrade-from REF [options]

Workloads (default: log), each with its own faults:
${workloadLines.join("\n")}

Faults of the cluster:
${faultKinds.map(faultLine).join("\n")}

Overlapping faults:
  --minutes M         Duration in minutes; fractions are allowed (default: 5)
  --faults LIST       Comma-separated faults, "all" or "none"
                      Default: ${defaultFaults.join(", ")} and the workload's own

One kill at a time, with a failover and full recovery after each:
  --kills N           Number of times to SIGKILL and restart a node
  --target ROLE       ${targets.join(", ")} (default: random)

Scenarios:
  --workload scale    Grow from 3 brokers to 5 and shrink again, with kills in the middle of moves
  --rounds N          Number of times to grow and shrink, about a minute each (default: 2)
  --workload security Turn on TLS, rotate certificates, the CA and a password, and make 20 kills
  --upgrade-from REF  Upgrade from a commit, tag, branch or last-release, go back, and upgrade again

Options:
  --members LIST      The lineups of the groups workload, in sequence; join clients with + to mix
                      Clients: ${memberClients.join(", ")}
                      Default: ${defaultMembers}
  --client NAME       Producer library: ${generatorNames.join(", ")} (default: sordini)
  --acks 1            Produce with acks=1 and without idempotence; for the log workload and the SDK
  --rate R            Records per second (default: 1000), or jobs per second (default: 100)
  --seed S            Seed for all random choices (default: random; the seed is printed)
  --page-cache        Use sordini.log.durability=page-cache instead of fsync
  --no-direct-io      Make the file system refuse direct I/O; needs Linux and a C compiler
  --secure            Use TLS, SASL and ACLs; for log, transactions, groups and scale
  --history FILE      Where to record every send, acknowledgement, failure, read and fault
  --report FILE       Where to write the HTML report (default: the run's directory)
  --json              Print the results as one JSON object on the last line of stdout
  -h, --help          Print this help

Exits with 0 if all checks passed. Exits with 1 if a check failed, the cluster made no progress or a
fault had no effect, and with 2 if an option is invalid.

Examples:
  npm run chaos -- --workload streams --faults all --minutes 10
  npm run chaos -- --workload groups --minutes 2 --members sordini,sordini+kafkajs
  npm run chaos -- --minutes 3 --faults power-loss,pause,partition --seed 1
  npm run chaos -- --kills 50 --target leader --client kafkajs
`;

/** Parses the command line. Throws UsageError if it is invalid. */
export function parseChaosCommand(args: readonly string[]): ChaosCommand {
  const values = parse(args);
  return { ...runOf(values), json: values.json ?? false, help: values.help ?? false };
}

type Values = ReturnType<typeof parse>;

const timedOnly = ["minutes", "faults"] as const;
const faultOptions = [...timedOnly, "kills", "target"] as const;

function runOf(values: Values): Run {
  const { workload = "log", "upgrade-from": from } = values;
  if (workload !== "scale") {
    refuse(values, { names: ["rounds"], reason: "requires --workload scale" });
  }
  if (workload !== "log") refuse(values, { names: ["acks"], reason: "requires --workload log" });
  if (values.acks === "1") {
    const names = ["client", "page-cache", "upgrade-from"] as const;
    refuse(values, { names, reason: "cannot be combined with --acks 1" });
  }
  if (workload !== "groups") {
    refuse(values, { names: ["members"], reason: "requires --workload groups" });
  }
  if (from !== undefined) {
    const names = [...faultOptions, "workload", "secure"] as const;
    refuse(values, { names, reason: "cannot be combined with --upgrade-from" });
    return { mode: "upgrade", options: { ...runOptions(values), from } };
  }
  const reason = `cannot be combined with --workload ${workload}`;
  if (workload === "scale") {
    refuse(values, { names: faultOptions, reason });
    const rounds = wholeNumber(values.rounds ?? "2", { option: "--rounds", min: 1, max: 20 });
    return { mode: "scale", options: { ...runOptions(values), rounds } };
  }
  if (workload === "security") {
    refuse(values, { names: [...timedOnly, "client", "secure", "report"], reason });
    return { mode: "security", options: killOptions(values, runOptions(values)) };
  }
  const known = [...Object.keys(workloadKinds), "scale", "security"];
  const kind = workloadKinds[oneOf(workload, known, "--workload")] as WorkloadKind;
  if (!kind.logsIn) refuse(values, { names: ["secure"], reason });
  return faultRun(values, kind);
}

function faultRun(values: Values, kind: WorkloadKind): Run {
  const common = runOptions(values, kind.recordsPerSecond);
  const minutes = parseMinutes(values.minutes ?? "5");
  const lineups = parseLineups(values.members ?? defaultMembers);
  const workload = kind.create({ lineups, lineupMs: (minutes * 60_000) / lineups.length });
  if (values.kills !== undefined) {
    refuse(values, { names: timedOnly, reason: "cannot be combined with --kills" });
    return { mode: "faults", options: killOptions(values, common), workload };
  }
  refuse(values, { names: ["target"], reason: "requires --kills" });
  const faults = parseFaults(values.faults, workload);
  return { mode: "faults", options: { ...common, minutes, faults }, workload };
}

function parse(args: readonly string[]) {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        minutes: { type: "string" },
        faults: { type: "string" },
        report: { type: "string" },
        kills: { type: "string" },
        target: { type: "string" },
        workload: { type: "string" },
        members: { type: "string" },
        rounds: { type: "string" },
        "upgrade-from": { type: "string" },
        client: { type: "string" },
        acks: { type: "string" },
        rate: { type: "string" },
        seed: { type: "string" },
        history: { type: "string" },
        "page-cache": { type: "boolean" },
        "no-direct-io": { type: "boolean" },
        secure: { type: "boolean" },
        json: { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
    });
    return values;
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  }
}

function runOptions(values: Values, defaultRate = 1000): RunOptions {
  const { rate = String(defaultRate), seed = String(Math.floor(Math.random() * 2 ** 32)) } = values;
  return {
    client: oneOf(values.client ?? "sordini", generatorNames, "--client"),
    recordsPerSecond: wholeNumber(rate, { option: "--rate", min: 1, max: 1e6 }),
    seed: wholeNumber(seed, { option: "--seed", min: 0, max: 2 ** 48 }),
    acks: oneOf(values.acks ?? "all", ["all", "1"], "--acks") === "1" ? 1 : "all",
    durability: values["page-cache"] === true ? "page-cache" : "fsync",
    secure: values.secure ?? false,
    refusesDirectIo: values["no-direct-io"] ?? false,
    historyPath: values.history,
    reportPath: values.report,
  };
}

function killOptions({ kills = "20", target = "random" }: Values, common: RunOptions): KillOptions {
  return {
    ...common,
    kills: wholeNumber(kills, { option: "--kills", min: 1, max: 1e6 }),
    target: oneOf(target, targets, "--target"),
  };
}

function parseLineups(members: string) {
  const lineups = members
    .split(",")
    .map((lineup) => lineup.split("+").map((name) => oneOf(name, memberClients, "--members")));
  for (const index of lineups.keys()) {
    const together = lineups.slice(index, index + 2).flat();
    if (!together.includes("kafkajs") || !together.includes("confluent-kafka")) continue;
    throw new UsageError(
      `--members ${members}: kafkajs and confluent-kafka have no assignor in common; ` +
        "use confluent-kafka-848, or put another lineup between them",
    );
  }
  return lineups;
}

function parseFaults(text: string | undefined, workload: Workload): readonly string[] {
  const own = workload.faults.map(({ name }) => name);
  const all = [...new Set([...faultKinds.map(({ name }) => name), ...own])];
  if (text === undefined) return [...defaultFaults, ...own];
  if (text === "none") return [];
  if (text === "all") return all;
  return [...new Set(text.split(","))].map((name) => oneOf(name, all, "--faults"));
}

function oneOf<Name extends string>(text: string, names: readonly Name[], option: string): Name {
  const found = names.find((name) => name === text);
  if (found !== undefined) return found;
  throw new UsageError(`${option} ${text}: expected one of ${names.join(", ")}`);
}
