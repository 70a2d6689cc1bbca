import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { UsageError } from "@sordini/toolkit/flags";

const { PYTHON: python = "python3" } = process.env;
const node = [process.execPath, "--disable-warning=TimeoutNegativeWarning"];
const confluentKafka = [
  python,
  "-u",
  fileURLToPath(new URL("./confluent-kafka.py", import.meta.url)),
];

/**
 * The member programs that `--members` can select. Each takes `MemberOptions` as a JSON argument,
 * prints `MemberReport`s, and leaves the group when its stdin closes. `$PYTHON` must be able to
 * import confluent-kafka.
 */
export const memberCommands = {
  sordini: [...node, fileURLToPath(new URL("./sordini.ts", import.meta.url))],
  kafkajs: [...node, fileURLToPath(new URL("./kafkajs.ts", import.meta.url))],
  "confluent-kafka": [...confluentKafka, "classic"],
  "confluent-kafka-848": [...confluentKafka, "consumer"],
} as const;

export type MemberClient = keyof typeof memberCommands;

export const memberClients = Object.keys(memberCommands) as readonly MemberClient[];

/** Throws UsageError if a client is not installed, so that the run does not fail halfway. */
export function checkInstalled(clients: readonly MemberClient[]): void {
  if (!clients.some((client) => memberCommands[client][0] === python)) return;
  if (spawnSync(python, ["-c", "import confluent_kafka"]).status === 0) return;
  throw new UsageError(
    `${python} cannot import confluent_kafka: run \`pip install confluent-kafka\`, set PYTHON to ` +
      "an interpreter that has it, or omit that client: --members kafkajs,kafkajs+sordini,sordini",
  );
}
