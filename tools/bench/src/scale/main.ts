// `npm run task bench:scale`: measures how throughput grows with the number of brokers.

import { writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { UsageError } from "../options.ts";
import { buildClient } from "../versus-kafka/load-client.ts";
import { versionOf } from "../versus-kafka/prerequisites.ts";
import { withBrokers } from "./brokers.ts";
import { ControlGroup } from "./control-group.ts";
import { type Experiment, loads } from "./experiments.ts";
import { createTopics, measure } from "./measure.ts";
import { help, parseScaleOptions, type ScaleOptions } from "./options.ts";
import { describeScaling, resultsFileOf, type Sample } from "../scale-results.ts";

const root = join(import.meta.dirname, "..", "..", "..", "..");

try {
  const options = parseScaleOptions(process.argv.slice(2));
  if (options.help) process.stdout.write(help);
  else await main(options);
} catch (error) {
  process.stderr.write(`bench:scale: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

async function main(options: ScaleOptions): Promise<void> {
  // Without control groups, the command should fail now and not after the warm-up.
  new ControlGroup({ cores: 1 })[Symbol.dispose]();
  const program = await buildClient();
  const { runs, seconds } = options;
  const conditions = { version: versionOf(root), cpus: availableParallelism(), runs, seconds };
  for (const experiment of options.experiments) {
    const results = { ...conditions, ...(await runExperiment(experiment, program, options)) };
    process.stdout.write(`${experiment.name}\n\n${describeScaling(results)}\n\n`);
    const file = join(root, resultsFileOf(experiment.name));
    if (options.save) writeFileSync(file, `${JSON.stringify(results, null, 2)}\n`);
  }
}

function runExperiment(experiment: Experiment, program: string, options: ScaleOptions) {
  const { sizes, limits } = experiment;
  const shared = { program, seconds: options.seconds };
  return withBrokers(experiment, async (running) => {
    await createTopics(running, experiment);
    const all = running.brokers.length;
    const warmUpSeconds = all * options.warmUpSecondsPerBroker;
    process.stderr.write(`Warming up ${all} brokers for ${warmUpSeconds} s\n`);
    // The loads alternate, because V8 discards optimized code when it meets a new kind of work.
    const warmAtMs = performance.now() + warmUpSeconds * 1000;
    while (performance.now() < warmAtMs) {
      for (const load of loads) await measure(running, { ...shared, load, size: all, limit: null });
    }
    const samples: Sample[] = [];
    const series = limits.flatMap((limit) => loads.map((load) => ({ load, limit })));
    for (let run = 1; run <= options.runs; run++) {
      for (const { load, limit } of series) {
        // The order alternates, so that a drift in the machine's speed favors no size.
        for (const size of run % 2 === 0 ? sizes : sizes.toReversed()) {
          const sample = await measure(running, { ...shared, load, size, limit });
          process.stderr.write(`${JSON.stringify(sample)}\n`);
          samples.push(sample);
        }
      }
    }
    return { warmUpSeconds, samples };
  });
}
