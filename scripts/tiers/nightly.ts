// `npm run test:nightly [-- PART...]` runs the nightly tier, or the named parts of it. The tests,
// the simulator and the chaos runs choose fresh seeds and print them.

import { runSteps, type Step } from "./steps.ts";

const confluent = "python3 -c 'import confluent_kafka'";
const docker = "docker info";
const java = "javac -version && mvn --version";

/** `.github/workflows/nightly.yml` runs each part on its own machine. */
const parts: Readonly<Record<string, readonly Step[]>> = {
  audit: [{ command: "npm run task audit" }],
  tests: [
    { command: "npm run lint" },
    { command: "npx vitest run --mode nightly" },
    { command: "npm run task fuzz -- --runs 1000000" },
    { command: "npm run task test:monitoring" },
  ],
  "oldest-node": suiteOn("oldest"),
  "newest-node": suiteOn("newest"),
  simulator: [
    { command: "npm run sim -- --minutes 60" },
    { command: "npm run sim -- --minutes 20 --profile log --branches loss" },
    { command: "npm run sim -- --minutes 10 --profile ordinary" },
    { command: "npm run sim -- --minutes 10 --profile groups" },
    { command: "npm run sim -- --minutes 10 --profile queues" },
    { command: "npm run sim -- --minutes 5 --profile workers" },
    { command: "npm run sim -- --minutes 5 --profile jobs" },
    { command: "npm run sim -- --minutes 10 --profile store" },
    { command: "npm run sim -- --minutes 10 --profile restore" },
    { command: "npm run sim -- --minutes 5 --profile retention" },
    { command: "npm run sim -- --minutes 10 --profile streams" },
    { command: "npm run sim -- --minutes 5 --profile growth" },
  ],
  "planted-bugs": [
    { command: "npm run task test:mutation" },
    { command: "npm run task sim:mutants" },
  ],
  // The disk faults need root, which the workflow gives to this part.
  "all-faults": [
    { command: "npm run chaos -- --minutes 30 --faults all" },
    { command: "npm run chaos -- --minutes 10 --faults all --no-direct-io" },
    { command: "npm run chaos -- --minutes 10 --faults all --acks 1" },
    { command: "npm run chaos -- --workload groups --minutes 10 --faults all", needs: confluent },
    { command: "npm run chaos -- --workload queues --minutes 10 --faults all" },
    { command: "npm run chaos -- --workload streams --minutes 10 --faults all" },
    { command: "npm run chaos -- --workload wallet --minutes 10 --faults all" },
    { command: "npm run chaos -- --workload export --minutes 10 --faults all" },
  ],
  chaos: [
    { command: "npm run chaos -- --minutes 10 --secure" },
    { command: "npm run chaos -- --workload groups --minutes 10", needs: confluent },
    { command: "npm run chaos -- --workload transactions --minutes 10" },
    { command: "npm run chaos -- --workload queues" },
    { command: "npm run chaos -- --workload streams" },
    { command: "npm run chaos -- --workload scale" },
    { command: "npm run chaos -- --workload security" },
    { command: "npm run task chaos:restore", needs: `weed version && ${java}` },
    { command: "npm run chaos:attacks" },
  ],
  upgrade: [{ command: "npm run chaos -- --upgrade-from last-release --rate 200" }],
  "long-run": [{ command: "npm run task long-run -- --minutes 300", needs: "weed version" }],
  containers: [
    { command: "npm run chaos:docker", needs: docker },
    { command: "npm run task compat:testcontainers", needs: docker },
  ],
  kubernetes: [
    {
      command: "bash scripts/kubernetes/test-on-kind.sh",
      needs: `${docker} && kind version && helm version && kubectl version --client`,
    },
  ],
  clients: [
    { command: "npm run test:kafka" },
    { command: "npm run compat" },
    { command: "npm run task compat:exactly-once" },
    { command: "npm run task compat:schemas" },
    { command: "npm run compat:diff", needs: java },
    { command: "npm run task compat:scripts", needs: java },
    { command: "npm run task compat:streams", needs: java },
    { command: "npm run task compat:integrations" },
  ],
};

process.exitCode = await main(process.argv.slice(2));

/** Returns the steps that run the tests of `.ci/run` on another Node than the pinned one. */
function suiteOn(node: "oldest" | "newest"): Step[] {
  return ["--project=!tidy", "--mode full"].map((selection) => ({
    command: `npm run task test:node -- ${node} ${selection}`,
  }));
}

async function main(args: readonly string[]): Promise<number> {
  const names = Object.keys(parts);
  const unknown = args.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    process.stderr.write(`Unknown part "${unknown}". Choose among: ${names.join(", ")}.\n`);
    return 2;
  }
  const steps = (args.length === 0 ? names : args).flatMap((name) => parts[name] ?? []);
  return (await runSteps(steps, (line) => process.stdout.write(`${line}\n`))) ? 0 : 1;
}
