import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { Chance } from "@sordini/toolkit/chance";
import { until } from "@sordini/toolkit/until";
import { Killer, type Target, targets } from "./killer.ts";
import { committedOffsets, createTopics, markEnd, produceInput, readToEnd } from "./topics.ts";
import { violationsOf } from "./verdict.ts";
import { Worker, type WorkerProgram } from "./workers.ts";

export interface ExactlyOnceOptions {
  readonly kills: number;
  readonly seed: number;
  readonly log: (line: string) => void;
}

export interface ExactlyOnceReport {
  /** The target of each completed kill. */
  readonly kills: readonly Target[];
  readonly inputs: number;
  readonly outputs: number;
  /** The number of output records that are stored, but belong to aborted transactions. */
  readonly abortedOutputs: number;
  /** The number of times that a worker exited without being killed. */
  readonly workerExits: number;
  /** One message per violation. Empty if all checks passed. */
  readonly violations: readonly string[];
}

/** kafkajs has an id for each partition instead, and those include these two. */
const transactionalIds = ["copy-0", "copy-1"];

const settings = {
  "offsets.topic.num.partitions": "6",
  "transaction.state.log.num.partitions": "6",
  "group.initial.rebalance.delay.ms": "0",
};

/**
 * Runs two workers on three brokers while killing all of them in turn, and compares the output with
 * the input. The data and logs are kept unless all checks pass. Throws MissingRuntimeError if the
 * client cannot run on this machine.
 */
export async function runExactlyOnce(
  program: WorkerProgram,
  options: ExactlyOnceOptions,
): Promise<ExactlyOnceReport> {
  const command = await program.command();
  const directory = mkdtempSync(join(tmpdir(), "sordini-exactly-once-"));
  options.log(`Seed ${options.seed}; data and logs are in ${directory} until the checks pass`);
  const report = await runInDirectory({ ...options, command, directory });
  if (!program.mayExit && report.workerExits > 0) {
    const exits = `Workers exited ${report.workerExits} times without being killed`;
    return { ...report, violations: [...report.violations, exits] };
  }
  if (report.violations.length === 0) rmSync(directory, { recursive: true });
  return report;
}

interface Run extends ExactlyOnceOptions {
  readonly command: readonly string[];
  readonly directory: string;
}

async function runInDirectory(run: Run): Promise<ExactlyOnceReport> {
  const { command, directory } = run;
  await using stack = new AsyncDisposableStack();
  const cluster = stack.use(await startCluster({ brokers: 3, dataDirectory: directory, settings }));
  const { bootstrap } = cluster;
  const client = stack.use(new Client({ bootstrap }));
  await createTopics(client);
  const workers = transactionalIds.map((transactionalId) => {
    const logFile = join(directory, `${transactionalId}.log`);
    return stack.use(new Worker({ command, bootstrap, transactionalId, logFile }));
  });
  for (const worker of workers) worker.start();

  const killer = new Killer({ cluster, client, workers, chance: new Chance(run.seed) });
  const kills: Target[] = [];
  const stopInput = new AbortController();
  // The output of a run that ends early is checked too, because it may explain the failure.
  const errors: string[] = [];
  const noteError = (error: Error): void => void errors.push(error.message);
  const [sent] = await Promise.all([
    produceInput(client, stopInput.signal),
    killInTurn(run, { client, killer, kills })
      .catch(noteError)
      .finally(() => stopInput.abort()),
  ]);
  await untilCaughtUp(client).catch(noteError);
  await Promise.all(workers.map((worker) => worker.kill()));

  await Promise.all([markEnd(client, "input"), markEnd(client, "output")]);
  const inputs = await readToEnd(client, { topic: "input", isolation: "read_committed" });
  const outputs = await readToEnd(client, { topic: "output", isolation: "read_committed" });
  const written = await readToEnd(client, { topic: "output", isolation: "read_uncommitted" });
  const stored = { sent, inputs, outputs, committedOffsets: await committedOffsets(client) };
  return {
    kills,
    inputs: inputs.flat().length,
    outputs: outputs.flat().length,
    abortedOutputs: written.flat().length - outputs.flat().length,
    workerExits: workers.reduce((sum, { exits }) => sum + exits, 0),
    violations: [...errors, ...violationsOf(stored)],
  };
}

interface Killing {
  readonly client: Client;
  readonly killer: Killer;
  /** Each kill is appended once the workers have recovered from it. */
  readonly kills: Target[];
}

async function killInTurn(run: Run, { client, killer, kills }: Killing): Promise<void> {
  await untilCaughtUp(client, { beyond: true });
  while (kills.length < run.kills) {
    await killer.untilInSync();
    const target = targets[kills.length % targets.length] as Target;
    const startMs = performance.now();
    const victim = await killer.killAndRestart(target);
    await untilCaughtUp(client, { beyond: true });
    kills.push(target);
    const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
    run.log(
      `${String(kills.length).padStart(4)}. ${target} (${victim}): recovered in ${seconds} s`,
    );
  }
}

/**
 * Waits until the group has committed the input that exists now in every partition. With `beyond`,
 * it must also commit newer input, which proves that every partition has a live worker.
 */
async function untilCaughtUp(client: Client, { beyond = false } = {}): Promise<void> {
  const ends = await client.admin().listOffsets(["input"], "latest");
  let committed: readonly number[] = [];
  await until(
    () => {
      const goals = ends.map(({ offset }) => offset).join(", ");
      return `the committed offsets (${committed.join(", ")}) catch up with the input (${goals})`;
    },
    async () => {
      committed = await committedOffsets(client);
      return ends.every(({ partition, offset }) => {
        return (committed[partition] ?? 0) >= (offset ?? 0) + (beyond ? 1 : 0);
      });
    },
  );
}
