// `npm run task bench:clients`: compares Node's Kafka clients against one broker.

import { availableParallelism, cpus } from "node:os";
import { installDirectory } from "@sordini/compat/install";
import { kafkaVersion } from "@sordini/compat/java";
import { chooseByName, parseFlags, UsageError } from "../options.ts";
import { startSystem } from "../versus-kafka/clusters.ts";
import { numberOf } from "../versus-kafka/options.ts";
import { versionOf } from "../versus-kafka/prerequisites.ts";
import { writeResults } from "../versus-kafka/results.ts";
import { kafkaWarmUpSecondsMin } from "../versus-kafka/warm-up.ts";
import { type Library, prepareLibrary } from "./libraries.ts";
import { measure } from "./measure.ts";
import { type ClientName, clientTitles, peerNames } from "./programs.ts";
import { type ClientResults, clientTable } from "./report.ts";

const flags = {
  broker: { type: "string", default: "sordini" },
  only: { type: "string", multiple: true },
  before: { type: "string" },
  runs: { type: "string", default: "3" },
  seconds: { type: "string", default: "3" },
  "warm-up": { type: "string" },
  results: { type: "string" },
  help: { type: "boolean", short: "h", default: false },
} as const;

const warmUps = { sordini: 60, kafka: kafkaWarmUpSecondsMin };
const peers = peerNames.map((name) => ({ name }));

const help = `Runs the same programs with Sordini's SDK and with three other clients in turn, and
prints their rates, CPU time and memory. It needs Linux, and Java 25 and Maven for Apache Kafka.

Usage: npm run task bench:clients [-- options]

Options:
  --broker NAME   sordini or kafka (default: ${flags.broker.default})
  --only PEER     Compare the SDK only with kafkajs, confluent or platformatic; can be repeated
  --before DIR    Also measure the SDK of another installed checkout
  --runs N        Runs of each program (default: ${flags.runs.default})
  --seconds N     The length of a run (default: ${flags.seconds.default})
  --warm-up N     Seconds of warm-up (default: ${warmUps.sordini}, or ${warmUps.kafka} for kafka)
  --results FILE  Save every run in FILE
  -h, --help      Show this text
`;

type Flags = ReturnType<typeof parseFlags<typeof flags>>;

// The broker is removed when this process exits.
process.once("SIGINT", () => process.exit(130));
process.once("SIGTERM", () => process.exit(143));
// With this cache, a worker does not load the type stripper, which would count as client memory.
process.env["NODE_COMPILE_CACHE"] = installDirectory("clients-compile-cache");

try {
  const values = parseFlags(process.argv.slice(2), flags);
  process.stdout.write(values.help ? help : `${clientTable(await compare(values))}\n`);
} catch (error) {
  process.stderr.write(`bench:clients: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function compare(values: Flags): Promise<ClientResults> {
  const { broker } = values;
  if (broker !== "sordini" && broker !== "kafka") {
    throw new UsageError(`--broker ${broker}: expected sordini or kafka`);
  }
  const runs = numberOf("runs", values.runs);
  const seconds = numberOf("seconds", values.seconds);
  const warmUpSeconds = numberOf("warm-up", values["warm-up"] ?? String(warmUps[broker]));
  const libraries = await prepareLibraries(values);
  const brokers = {
    sordini: `Sordini ${versionOf(import.meta.dirname)}`,
    kafka: `Apache Kafka ${kafkaVersion}`,
  };
  const cpuModel = cpus()[0]?.model ?? "unknown";
  let results: ClientResults = {
    date: new Date().toISOString().slice(0, 10),
    machine: { cpus: availableParallelism(), cpuModel, node: process.version },
    broker: brokers[broker],
    clients: Array.from(libraries, ([name, { version }]) => `${clientTitles[name]} ${version}`),
    warmUpSeconds,
    seconds,
    runs: [],
  };
  await using cluster = await startSystem(broker, { usesTls: false, servers: {}, nodeCount: 1 });
  for await (const finished of measure({ cluster, libraries, runs, seconds, warmUpSeconds })) {
    results = { ...results, runs: [...results.runs, ...finished] };
    if (values.results !== undefined) writeResults(values.results, results);
  }
  return results;
}

async function prepareLibraries({ only = [], before }: Flags): Promise<Map<ClientName, Library>> {
  const clients: ClientName[] = before === undefined ? ["sordini"] : ["sordini", "before"];
  clients.push(...chooseByName(peers, only).map(({ name }) => name));
  const libraries = new Map<ClientName, Library>();
  for (const client of clients) {
    try {
      libraries.set(client, await prepareLibrary(client, before));
    } catch (error) {
      if (client !== "confluent") throw error;
      process.stdout.write(`SKIPPED: Confluent's client. ${(error as Error).message}\n`);
    }
  }
  return libraries;
}
