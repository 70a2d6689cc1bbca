import { connectorsVersion } from "@sordini/toolkit/java";
import { missingOf } from "../../measuring/needs.ts";
import { type Bench, log, type Metric, type Row, type Samples } from "../../measuring/row.ts";
import { startSordini } from "../../systems/clusters.ts";
import { temporaryDirectory } from "../../systems/directory.ts";
import { type CommandName, commands, prepare, runCommand, type Usage } from "./commands.ts";
import { measureConnect } from "./connect.ts";

interface Workload {
  readonly name: string;
  readonly title: string;
  readonly records: number;
  readonly names: readonly CommandName[];
}

const peer = "Kafka Connect";

const workloads: readonly Workload[] = [
  {
    name: "files",
    title: "500,000 rows",
    records: 500_000,
    names: Object.keys(commands) as CommandName[],
  },
  {
    name: "files-large",
    title: "Ten million rows",
    records: 10_000_000,
    names: ["loadJson", "jsonToParquet"],
  },
];

export const fileRows: readonly Row[] = workloads.map((workload) => ({
  name: workload.name,
  title: workload.title,
  groups: [],
  peers: { [peer]: connectorsVersion },
  metrics: Object.fromEntries(
    workload.names.flatMap((name): [string, Metric][] => [
      [name, { label: commands[name].label, unit: "records/CPU s", better: "higher" }],
      [`${name}Mb`, { label: commands[name].label, unit: "peak MB", better: "lower" }],
    ]),
  ),
  seconds: ({ versions, settings }) =>
    15 + (versions.length * workload.names.length * workload.records * settings.scale) / 100_000,
  measure: (bench) => measure(workload, bench),
}));

async function measure(workload: Workload, { versions, settings }: Bench): Promise<Samples> {
  const records = Math.ceil(workload.records * settings.scale);
  const figuresOf = (name: CommandName, { cpuSeconds, peakMb }: Usage) => {
    return { [name]: records / cpuSeconds, [`${name}Mb`]: peakMb };
  };
  const samples: Record<string, Samples[string]> = {};
  for (const version of versions) {
    using directory = temporaryDirectory();
    await using cluster = await startSordini({ brokers: 1, version });
    const { client, bootstrap } = cluster;
    const { cli } = await version.programs();
    const setup = { client, bootstrap, cli, directory: directory.path, records };
    await prepare(setup);
    const figures = {};
    for (const name of workload.names) {
      Object.assign(figures, figuresOf(name, await runCommand(name, setup)));
    }
    samples[version.side] = [figures];
    if (version !== versions.at(-1) || !workload.names.includes("jsonToLines")) continue;
    const [missing] = missingOf(["java"]);
    if (missing !== undefined) log(`SKIPPED: ${peer} needs ${missing}.`);
    else samples[peer] = [figuresOf("jsonToLines", await measureConnect(setup))];
  }
  return samples;
}
