// `npm run task bench:transactions`: measures transactions on Apache Kafka and on Sordini in one
// run.

import { type ApacheKafka, startApacheKafka } from "@sordini/compat/apache-kafka";
import { kafkaClassPath, kafkaVersion } from "@sordini/compat/java";
import { apis } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";
import { withCluster } from "../bench-cluster.ts";
import { calibrate, describeCalibration } from "../calibration.ts";
import { chooseByName, parseFlags, scaleOf, UsageError } from "../options.ts";
import { comparisonOf } from "../table.ts";
import { JavaDriver } from "./java-driver.ts";
import { measureIdsOnKafka, measureIdsOnSordini } from "./many-ids.ts";
import { type Contender, measureLatency, measureThroughput, type Result } from "./producers.ts";
import { SdkDriver } from "./sdk-driver.ts";

const help = `Measures transactions on Apache Kafka and on Sordini, in about four minutes.
Needs a JDK 17 or newer, and Maven to download Kafka ${kafkaVersion} once.

Usage: npm run task bench:transactions [-- options]

Options:
  --only PART     Run only latency, throughput or ids; can be repeated
  --brokers N     Use 1 or 3 brokers, and as many replicas (default: 3)
  --sdk-only      Leave out Apache Kafka and the Java client
  --quick         Do a third of the work
  --scale FACTOR  Multiply the amount of work by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text

After each part, prints a JSON line on stdout and a table on stderr.
`;

interface Part {
  readonly name: string;
  readonly run: (setup: Setup) => Promise<readonly Result[]>;
}

interface Options {
  readonly chosen: readonly Part[];
  readonly brokers: number;
  readonly isSdkOnly: boolean;
  readonly scale: number;
}

interface Setup extends Options {
  /** The settings of both clusters. */
  readonly settings: Readonly<Record<string, string>>;
  readonly kafka: (ApacheKafka & { readonly classPath: string }) | null;
}

/** `ids` must come last, because it kills one of Kafka's nodes. */
const parts: readonly Part[] = [
  { name: "latency", run: (setup) => withContenders(setup, measureLatency) },
  { name: "throughput", run: (setup) => withContenders(setup, measureThroughput) },
  { name: "ids", run: measureIds },
];

try {
  const options = parseOptions();
  if (options === null) process.stdout.write(help);
  else await runParts(options);
} catch (error) {
  process.stderr.write(`bench:transactions: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

/** Returns null if the user requested help. */
function parseOptions(): Options | null {
  const values = parseFlags(process.argv.slice(2), {
    only: { type: "string", multiple: true },
    brokers: { type: "string", default: "3" },
    "sdk-only": { type: "boolean" },
    quick: { type: "boolean" },
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  if (values.help === true) return null;
  if (values.brokers !== "1" && values.brokers !== "3") {
    throw new UsageError(`--brokers ${values.brokers}: expected 1 or 3`);
  }
  return {
    chosen: chooseByName(parts, values.only ?? []),
    brokers: Number(values.brokers),
    isSdkOnly: values["sdk-only"] === true,
    scale: scaleOf(values.scale, values.quick === true),
  };
}

async function runParts(options: Options): Promise<void> {
  const { chosen, brokers, isSdkOnly } = options;
  const settings = {
    "transaction.state.log.num.partitions": "1",
    "transaction.state.log.replication.factor": `${brokers}`,
    "transaction.state.log.min.isr": `${Math.min(2, brokers)}`,
  };
  const calibration = await calibrate();
  using kafka = isSdkOnly ? null : await startKafka(brokers, settings);
  for (const { name, run } of chosen) {
    const results = await run({ ...options, settings, kafka });
    process.stdout.write(`${JSON.stringify({ part: name, results })}\n`);
    process.stderr.write(`${comparisonOf(name, results)}\n\n`);
  }
  process.stderr.write(`${describeCalibration(calibration)}\n`);
}

async function startKafka(nodeCount: number, shared: Setup["settings"]) {
  const classPath = await kafkaClassPath();
  const settings = { ...shared, "log.segment.delete.delay.ms": "0" };
  return { ...(await startApacheKafka({ classPath, nodeCount, settings })), classPath };
}

/** Measures the Java client on Kafka, and both clients on a new Sordini cluster. */
function withContenders(
  { kafka, brokers, settings, scale }: Setup,
  measure: (contenders: readonly Contender[], scale: number) => Promise<readonly Result[]>,
): Promise<readonly Result[]> {
  return withCluster(
    async ({ client, pids }) => {
      const address = (await client.admin().describeCluster()).brokers[0] as Address;
      const sdk = { name: "Sordini, SDK", driver: new SdkDriver(client), address, pids };
      if (kafka === null) return measure([sdk], scale);
      await Promise.all([kafka.address, address].map(requireVersion2));
      using onKafka = new JavaDriver(kafka.classPath, kafka.address);
      using onSordini = new JavaDriver(kafka.classPath, address);
      const theirs = { ...kafka, name: "Kafka, Java", driver: onKafka };
      const ours = { ...sdk, name: "Sordini, Java", driver: onSordini };
      return await measure([theirs, ours, sdk], scale);
    },
    { brokers, settings },
  );
}

/** The Java client silently uses version 1 of the protocol unless the cluster enables version 2. */
async function requireVersion2(address: Address): Promise<void> {
  using connection = new ExactConnection(address);
  const request = { clientSoftwareName: "bench", clientSoftwareVersion: "1" };
  const { finalizedFeatures } = await connection.request(apis.apiVersions, 3, request);
  const level = finalizedFeatures.find(({ name }) => name === "transaction.version");
  if (level?.maxVersionLevel === 2) return;
  throw new Error(`The cluster at port ${address.port} does not have transaction.version 2`);
}

async function measureIds({ kafka, brokers, settings, scale }: Setup): Promise<readonly Result[]> {
  const ours = {
    name: "Sordini",
    details: await measureIdsOnSordini({ brokers, settings }, scale),
  };
  if (kafka === null) return [ours];
  return [{ name: "Kafka", details: await measureIdsOnKafka(kafka, scale) }, ours];
}
