// The spellings that people bring from Kafka's scripts, kcat, rpk and the shell. They are not
// listed in `--help`, so that it shows one way to do each thing. The reference page lists them.

/** Another name for an option. A command's own option with the same name takes precedence. */
export interface OptionAlias {
  readonly flag: string;
  /** The native option. The alias works in every command that has it. */
  readonly option: string;
  /** The option's value, if the alias takes none of its own. */
  readonly value?: string;
  /** Limits the alias to one command, if the native option means something else in others. */
  readonly command?: string;
}

export const optionAliases: readonly OptionAlias[] = [
  { flag: "--bootstrap-server", option: "--bootstrap" },
  { flag: "--bootstrap-servers", option: "--bootstrap" },
  { flag: "--broker-list", option: "--bootstrap" },
  { flag: "--brokers", option: "--bootstrap" },
  { flag: "--replicas", option: "--replication-factor" },
  { flag: "--from-beginning", option: "--from", value: "start", command: "consume" },
  { flag: "--offset", option: "--from", command: "consume" },
  { flag: "--max-messages", option: "--count", command: "consume" },
  { flag: "--isolation-level", option: "--isolation", command: "consume" },
];

/** An option that has no exact equivalent, so the command fails and names the right form. */
export interface OptionHint {
  readonly flag: string;
  readonly command: string;
  readonly advice: string;
}

export const optionHints: readonly OptionHint[] = [
  ...["-b", "--bootstrap", "--profile"].map((flag) => ({
    flag,
    command: "health",
    advice: "use `sordini cluster health`, because `health` checks only the local server",
  })),
  {
    flag: "--key",
    command: "produce",
    advice: "use --fixed-key to give all records one key, or --key-separator to split each line",
  },
  { flag: "--reset-offsets", command: "queue", advice: "use `sordini queue reset`" },
  { flag: "--reset-offsets", command: "group", advice: "use `sordini group reset`" },
  { flag: "--alter", command: "config", advice: "use `sordini config set` or `config delete`" },
  {
    flag: "--execute",
    command: "group reset",
    advice: "leave it out, because the offsets are reset unless you add --dry-run",
  },
  {
    flag: "--all-topics",
    command: "group reset",
    advice: "leave it out, because all topics of the group are reset unless you add --topic",
  },
  resetHint("--to-earliest", "--to earliest"),
  resetHint("--to-latest", "--to latest"),
  resetHint("--to-offset", "--to OFFSET"),
  resetHint("--to-datetime", "--to with a time, as in @2026-11-01T08:00Z"),
  resetHint("--by-duration", "--to with an age, as in @-90m"),
  { flag: "--to-current", command: "group reset", advice: "use --shift-by 0" },
  {
    flag: "--property",
    command: "produce",
    advice: "use -k SEPARATOR to read keys, or the console-producer of `sordini kafka`",
  },
  {
    flag: "--property",
    command: "consume",
    advice: "use -k SEPARATOR or -f FORMAT, or the console-consumer of `sordini kafka`",
  },
];

/** These flags are not aliases, because in Kafka they change nothing without `--execute`. */
function resetHint(flag: string, native: string): OptionHint {
  const advice = `use ${native}, which resets the offsets unless you add --dry-run`;
  return { flag, command: "group reset", advice };
}
