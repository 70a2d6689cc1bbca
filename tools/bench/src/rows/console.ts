// This file times the console's scans of a whole topic, beside kcat in a pipe. Both sides include
// the broker's CPU time, and no record matches.

import { run } from "@sordini/toolkit/install";
import { exitedChildrenSecondsOf, familyCpuSecondsOf } from "../measuring/processes.ts";
import type { Bench, Row, Samples } from "../measuring/row.ts";
import { type Contender, takeTurns } from "../measuring/turns.ts";
import { type SordiniCluster, startSordini } from "../systems/clusters.ts";
import { lineAt } from "./sample-records.ts";

interface Scan {
  readonly name: string;
  readonly title: string;
  readonly condition: { readonly search: string } | { readonly filter: string };
  readonly peer: string;
  /** The shell command that reads kcat's output. `$0` is Node. */
  readonly pipe: string;
}

const topic = "orders";
const recordCount = 300_000;
const recordsPerSend = 1000;
const parseLines = `require("readline").createInterface(process.stdin)
  .on("line", (line) => JSON.parse(line).cents < 0 && console.log(line))`;

const scans: readonly Scan[] = [
  {
    name: "console-filter",
    title: "A filter on a field",
    condition: { filter: "value.cents < 0" },
    peer: "kcat and JSON.parse",
    pipe: `"$0" -e '${parseLines}'`,
  },
  {
    name: "console-search",
    title: "A text search",
    condition: { search: "nowhere" },
    peer: "kcat and grep",
    // Without a match, grep exits with 1.
    pipe: "{ grep -i nowhere; test $? = 1; }",
  },
];

export const consoleRows: readonly Row[] = scans.map((scan) => ({
  name: scan.name,
  title: scan.title,
  groups: ["console"],
  needs: ["kcat"],
  metrics: { cpuUs: { unit: "CPU µs/record", better: "lower" } },
  seconds: ({ versions, settings }) => 3 + 12 * versions.length * settings.scale,
  measure: (bench) => measure(scan, bench),
}));

async function measure(scan: Scan, { versions, settings }: Bench): Promise<Samples> {
  const records = recordsPerSend * Math.ceil((recordCount * settings.scale) / recordsPerSend);
  await using stack = new AsyncDisposableStack();
  const contenders: Contender<number>[] = [];
  const add = (side: string, { nodes }: SordiniCluster, work: () => Promise<unknown>): void => {
    const cpuSeconds = () =>
      familyCpuSecondsOf(nodes[0].pid()) + exitedChildrenSecondsOf(process.pid);
    const turn = async (): Promise<number> => {
      const before = cpuSeconds();
      await work();
      return ((cpuSeconds() - before) * 1e6) / records;
    };
    contenders.push({ side, turn });
  };
  for (const version of versions) {
    const cluster = stack.use(await startSordini({ brokers: 1, http: true, version }));
    await fill(cluster, records);
    add(version.side, cluster, () => scanInConsole(cluster, scan));
    if (version !== versions.at(-1)) continue;
    const command = `kcat -q -C -e -b ${cluster.bootstrap} -t ${topic} | ${scan.pipe}`;
    add(scan.peer, cluster, () => run("bash", ["-o", "pipefail", "-c", command, process.execPath]));
  }
  // A turn is one whole scan, and the first is the warm-up.
  const schedule = { seconds: 0, leadInSeconds: 0.1, samples: Math.min(3, settings.samples) };
  return await takeTurns(contenders, { ...schedule, figuresOf: ([cpuUs = 0]) => ({ cpuUs }) });
}

async function fill({ client }: SordiniCluster, records: number): Promise<void> {
  await client.admin().createTopics([{ name: topic, partitions: 6 }]);
  await using producer = client.producer();
  for (let first = 0; first < records; first += recordsPerSend) {
    const lines = Array.from({ length: recordsPerSend }, (_, index) => lineAt(first + index));
    const batch = lines.map((line) => ({ key: line.customer, value: JSON.stringify(line) }));
    await producer.sendMany(topic, batch);
  }
}

/** The last item of a page says where the next one starts, if the time limit has ended it. */
interface PageEvent {
  readonly kind: string;
  readonly item?: { readonly newer?: unknown };
}

async function scanInConsole({ local }: SordiniCluster, { condition }: Scan): Promise<void> {
  const url = `${local.node(1).httpUrl}/ui/api/messages.page`;
  const headers = { "Content-Type": "application/json", "X-Sordini-Console": "1" };
  const decoders = { key: "auto", value: "auto" };
  const view = { topic, isolation: "read_committed", decoders, ...condition };
  for (let start: object = { at: "oldest" }; ;) {
    const body = JSON.stringify({ view, start, limit: 100 });
    const response = await fetch(url, { method: "POST", headers, body });
    const text = (await response.text()).trim();
    const events = response.ok ? text.split("\n").map((line) => JSON.parse(line) as PageEvent) : [];
    const cursor = events.findLast(({ kind }) => kind === "item")?.item?.newer;
    if (cursor === undefined) throw new Error(`The console's scan has failed: ${text.slice(-500)}`);
    if (cursor === null) return;
    start = { at: "after", cursor };
  }
}
