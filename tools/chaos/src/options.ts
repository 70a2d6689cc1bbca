import { parseArgs } from "node:util";
import {
  type NumberRule,
  parseMinutes,
  refuse,
  UsageError,
  wholeNumber,
} from "@sordini/toolkit/flags";
import { faultKinds, faultNames } from "./faults/catalogue.ts";
import { type GeneratorName, generatorNames, generators } from "./load/generators/catalogue.ts";
import { type MemberClient, memberClients } from "./workloads/groups/members/catalogue.ts";

export const targets = ["leader", "follower", "controller", "random", "all"] as const;
/** Selects the node to kill. `all` kills every node at the same time. */
export type Target = (typeof targets)[number];

export interface CommonOptions {
  /** The client library that produces the records. */
  readonly client: GeneratorName;
  readonly recordsPerSecond: number;
  readonly seed: number;
  readonly durability: "fsync" | "page-cache";
  /** Whether the cluster uses TLS, SASL and ACLs. Default: false. */
  readonly secure?: boolean;
  /** If null, the history is written to the run's directory. */
  readonly historyPath: string | null;
}

export interface ChaosOptions extends CommonOptions {
  readonly kills: number;
  readonly target: Target;
}

/** The options of a timed run, in which faults may overlap. */
export interface TimedOptions extends CommonOptions {
  readonly minutes: number;
  /** The names of the faults to inject. If empty, the run only observes a healthy cluster. */
  readonly faults: readonly string[];
  /** If null, the report is written to the run's directory. */
  readonly reportPath: string | null;
  /** Whether the nodes' file system refuses direct I/O. Default: false. */
  readonly refusesDirectIo?: boolean;
}

/** A run in which a consumer group reads the records. */
export interface GroupsOptions extends CommonOptions {
  readonly minutes: number;
  /** The lineups, in run order. A lineup is the set of client libraries that form the group. */
  readonly lineups: readonly (readonly MemberClient[])[];
}

export interface ScaleOptions extends CommonOptions {
  /** How often the cluster grows from three brokers to five and shrinks again. */
  readonly rounds: number;
}

export interface KillRoundsOptions extends CommonOptions {
  /** The least number of processes to kill. The run completes its last round of faults. */
  readonly kills: number;
}

export interface UpgradeOptions extends CommonOptions {
  /** The git ref of the version that the cluster starts with, or `last-release`. */
  readonly from: string;
}

const defaultMembers = "kafkajs,kafkajs+confluent-kafka-848+sordini,sordini,confluent-kafka";

export type ChaosCommand = (
  | { readonly mode: "groups"; readonly options: GroupsOptions }
  | { readonly mode: "upgrade"; readonly options: UpgradeOptions }
  | { readonly mode: "scale"; readonly options: ScaleOptions }
  | { readonly mode: "streams"; readonly options: KillRoundsOptions }
  | { readonly mode: "queues"; readonly options: KillRoundsOptions }
  | { readonly mode: "security"; readonly options: ChaosOptions }
  | { readonly mode: "kills"; readonly options: ChaosOptions }
  | { readonly mode: "timed"; readonly options: TimedOptions }
  | { readonly mode: "transactions"; readonly options: TimedOptions }
) & { readonly json: boolean; readonly help: boolean };

const faultLines = faultKinds.map(
  ({ name, description }) => `                    ${name.padEnd(16)} ${description}`,
);

export const help = `Injects faults into a real cluster under load, and checks for data loss.

Usage: npm run chaos -- --minutes M [--faults LIST] [options]
       npm run chaos -- --kills N [--target ROLE] [options]
       npm run chaos -- --workload groups [--minutes M] [--members LIST] [options]
       npm run chaos -- --workload transactions [--minutes M] [--faults LIST] [options]
       npm run chaos -- --workload scale [--rounds N] [options]
       npm run chaos -- --workload streams [--kills N] [options]
       npm run chaos -- --workload queues [--kills N] [options]
       npm run chaos -- --upgrade-from REF [options]
       npm run chaos -- --workload security [--kills N] [--target ROLE] [options]

Timed run with overlapping faults:
  --minutes M       Duration in minutes; fractions are allowed
  --faults LIST     Comma-separated faults, "all" or "none" (default: kill,pause,partition)
${faultLines.join("\n")}
  --report FILE     Where to write the HTML report (default: the run's directory)
  --no-direct-io    Make the file system refuse direct I/O; needs Linux and a C compiler

One kill at a time, with full recovery after each:
  --kills N         Number of times to SIGKILL and restart a node (default: 10)
  --target ROLE     leader      the leader of a random partition
                    follower    an in-sync follower of a random partition
                    controller  the active controller
                    random      any node (default)
                    all         all nodes at the same time

Consumer group of 6 processes on 12 partitions, with member, coordinator and broker faults:
  --workload groups
  --minutes M       Duration in minutes (default: 10)
  --members LIST    Comma-separated lineups that run in sequence; join clients with + to mix them
                    Clients: ${memberClients.join(", ")}
                    Default: ${defaultMembers}

Timed run with transactional producers and read_committed readers:
  --workload transactions
  --minutes M       Duration in minutes (default: 5). --faults and --report apply too.

Growing from 3 brokers to 5 and shrinking again, with kills in the middle of moves:
  --workload scale
  --rounds N        Number of times to grow and shrink, about a minute each (default: 2)

A streams app on three instances, with kills, wiped state, zombies and restarts:
  --workload streams
  --kills N         Least number of instances and brokers to kill, in rounds of 8 (default: 30)

A job queue with three workers, and delayed, cancelled, failing and poison jobs:
  --workload queues
  --kills N         Least number of workers and brokers to kill, in rounds of 10 (default: 30)
  --rate R          Jobs per second (default: 100)

Rolling upgrade to this checkout, a rollback, and a second upgrade:
  --upgrade-from REF  The commit, tag or branch that the cluster starts with, or last-release

Migration to TLS, rotation of certificates, the CA and a password, and then kills:
  --workload security
  --kills N         Number of kills at the end (default: 20). --target applies too.

Common options:
  --client NAME     Producer library: ${generatorNames.join(", ")} (default: sordini)
  --rate R          Records per second, sent with acks=all (default: 1000)
  --seed S          Seed for all random choices (default: random; the seed is printed)
  --page-cache      Use sordini.log.durability=page-cache instead of fsync
  --secure          Use TLS, SASL and ACLs, with clients that are not super users
  --history FILE    Where to record every send, acknowledgement, failure, read and fault
  --json            Print the results as one JSON object on the last line of stdout
  -h, --help        Print this help

Exits with 0 if every acknowledged record was read back in order. Exits with 1 if a check failed,
the cluster made no progress or a fault had no effect, and with 2 if an option is invalid.

Examples:
  npm run chaos -- --minutes 20 --seed 1
  npm run chaos -- --minutes 3 --faults power-loss,pause,partition
  npm run chaos -- --minutes 5 --faults none
  npm run chaos -- --kills 50 --target random --rate 2000
  npm run chaos -- --kills 50 --client kafkajs
  npm run chaos -- --workload groups --minutes 2 --members sordini,sordini+kafkajs
  npm run chaos -- --workload transactions --minutes 2
  npm run chaos -- --workload transactions --secure
  npm run chaos -- --workload scale --rounds 1
  npm run chaos -- --upgrade-from last-release
`;

/** Parses the command line. Throws UsageError if it is invalid. */
export function parseChaosCommand(args: readonly string[]): ChaosCommand {
  const values = parse(args);
  const seed = Math.floor(Math.random() * 2 ** 32);
  const rate = values.workload === "queues" ? 100 : 1000;
  const common = {
    client: parseClient(values.client ?? "sordini"),
    recordsPerSecond: numberOr(values.rate, { option: "--rate", fallback: rate, ...upTo(1e6) }),
    seed: numberOr(values.seed, { option: "--seed", fallback: seed, min: 0, max: 2 ** 48 }),
    durability: values["page-cache"] === true ? ("page-cache" as const) : ("fsync" as const),
    secure: values.secure ?? false,
    historyPath: values.history ?? null,
  };
  const flags = { json: values.json ?? false, help: values.help ?? false };
  if (values.workload === "scale") {
    return { mode: "scale", options: { ...common, ...scaleOptions(values) }, ...flags };
  }
  refuse(values, { names: ["rounds"], reason: "requires --workload scale" });
  if (values.workload === "groups") {
    return { mode: "groups", options: { ...common, ...groupsOptions(values) }, ...flags };
  }
  refuse(values, { names: ["members"], reason: "requires --workload groups" });
  if (values.workload === "transactions") {
    const names = ["kills", "target", "upgrade-from"] as const;
    refuse(values, { names, reason: "cannot be combined with --workload transactions" });
    return { mode: "transactions", options: { ...common, ...timedOptions(values) }, ...flags };
  }
  if (values.workload === "security") {
    const names = ["minutes", ...timedOnly, "upgrade-from", "client", "secure"] as const;
    refuse(values, { names, reason: "cannot be combined with --workload security" });
    const options = { ...common, ...killOptions({ kills: "20", ...values }) };
    return { mode: "security", options, ...flags };
  }
  if (values.workload === "streams" || values.workload === "queues") {
    return {
      mode: values.workload,
      options: { ...common, ...killRoundsOptions(values) },
      ...flags,
    };
  }
  if (values.workload !== undefined) {
    const known = "groups, transactions, streams, queues, scale or security";
    throw new UsageError(`--workload ${values.workload}: expected ${known}`);
  }
  if (values["upgrade-from"] !== undefined) {
    const names = [...faultOptions, "minutes", "secure"] as const;
    refuse(values, { names, reason: "cannot be combined with --upgrade-from" });
    return { mode: "upgrade", options: { ...common, from: values["upgrade-from"] }, ...flags };
  }
  if (values.minutes === undefined) {
    refuse(values, { names: timedOnly, reason: "requires --minutes" });
    return { mode: "kills", options: { ...common, ...killOptions(values) }, ...flags };
  }
  refuse(values, { names: ["kills", "target"], reason: "cannot be combined with --minutes" });
  return { mode: "timed", options: { ...common, ...timedOptions(values) }, ...flags };
}

/** The options that only a timed run has. */
const timedOnly = ["faults", "report", "no-direct-io"] as const;
const faultOptions = ["kills", "target", ...timedOnly] as const;

type Values = ReturnType<typeof parse>;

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

function timedOptions(values: Values): Omit<TimedOptions, keyof CommonOptions> {
  return {
    minutes: parseMinutes(values.minutes ?? "5"),
    faults: parseFaults(values.faults ?? "kill,pause,partition"),
    reportPath: values.report ?? null,
    refusesDirectIo: values["no-direct-io"] ?? false,
  };
}

function killOptions(values: Values): Pick<ChaosOptions, "kills" | "target"> {
  const target = values.target ?? "random";
  if (!isTarget(target)) {
    throw new UsageError(`--target ${target}: expected one of ${targets.join(", ")}`);
  }
  const kills = numberOr(values.kills, { option: "--kills", fallback: 10, ...upTo(1e6) });
  return { kills, target };
}

function scaleOptions(values: Values): Pick<ScaleOptions, "rounds"> {
  const names = [...faultOptions, "minutes", "members", "upgrade-from"] as const;
  refuse(values, { names, reason: "cannot be combined with --workload scale" });
  return { rounds: numberOr(values.rounds, { option: "--rounds", fallback: 2, ...upTo(20) }) };
}

function killRoundsOptions(values: Values): Pick<KillRoundsOptions, "kills"> {
  const names = ["minutes", ...timedOnly, "target", "upgrade-from", "secure"] as const;
  refuse(values, { names, reason: `cannot be combined with --workload ${values.workload}` });
  return { kills: numberOr(values.kills, { option: "--kills", fallback: 30, ...upTo(1000) }) };
}

function groupsOptions(values: Values): Pick<GroupsOptions, "minutes" | "lineups"> {
  const { minutes = "10", members = defaultMembers } = values;
  const names = [...faultOptions, "upgrade-from"] as const;
  refuse(values, { names, reason: "cannot be combined with --workload groups" });
  const lineups = members.split(",").map((lineup) => lineup.split("+").map(parseMemberClient));
  for (const index of lineups.keys()) {
    const together = lineups.slice(index, index + 2).flat();
    if (!together.includes("kafkajs") || !together.includes("confluent-kafka")) continue;
    throw new UsageError(
      `--members ${members}: kafkajs and confluent-kafka have no assignor in common; ` +
        "use confluent-kafka-848, or put another lineup between them",
    );
  }
  return { minutes: parseMinutes(minutes), lineups };
}

function parseMemberClient(text: string): MemberClient {
  const client = memberClients.find((name) => name === text);
  if (client !== undefined) return client;
  throw new UsageError(`--members: unknown client "${text}"; expected ${memberClients.join(", ")}`);
}

function parseClient(text: string): GeneratorName {
  if (Object.hasOwn(generators, text)) return text as GeneratorName;
  throw new UsageError(`--client ${text}: expected one of ${generatorNames.join(", ")}`);
}

function parseFaults(text: string): readonly string[] {
  if (text === "none") return [];
  if (text === "all") return faultNames;
  const names = [...new Set(text.split(","))];
  const unknown = names.find((name) => !faultNames.includes(name));
  if (unknown === undefined) return names;
  const allowed = [...faultNames, "all", "none"].join(", ");
  throw new UsageError(`--faults ${text}: unknown fault "${unknown}"; expected ${allowed}`);
}

function isTarget(text: string): text is Target {
  return (targets as readonly string[]).includes(text);
}

function upTo(max: number): { readonly min: number; readonly max: number } {
  return { min: 1, max };
}

interface NumberOption extends NumberRule {
  readonly fallback: number;
}

function numberOr(text: string | undefined, rule: NumberOption): number {
  return text === undefined ? rule.fallback : wholeNumber(text, rule);
}
