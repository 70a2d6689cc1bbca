// `npm run task chaos:kubernetes`
import { parseArgs } from "node:util";
import { errorMessageOf } from "../support/errors.ts";
import { closeOnInterrupt } from "../support/interruption.ts";
import { checkRendering, checkWithApiServer } from "./chart-checks.ts";
import { run } from "./command.ts";
import { Namespace } from "./namespace.ts";
import { runScenario } from "./scenario.ts";

const help = `Usage: npm run task chaos:kubernetes -- --context NAME --image REPOSITORY:TAG

Tests the Helm chart. It installs the chart in a new namespace, injects faults under load, checks
that no record was lost or duplicated, and deletes the namespace. It needs helm, kubectl, openssl,
a default storage class, and about 1 CPU and 3 GiB to schedule its pods.

  --context NAME  The kubectl context. The current one is never used, as it may be production
  --image IMAGE   An image of this checkout that the cluster has, or can pull
  --keep          Keep the namespace
  --strict        Fail instead of skipping what cannot run
`;

const { values: options } = parseArgs({
  options: {
    context: { type: "string" },
    image: { type: "string" },
    keep: { type: "boolean" },
    strict: { type: "boolean" },
    help: { type: "boolean", short: "h" },
  },
});

if (options.help) process.stdout.write(help);
else await main();

async function main(): Promise<void> {
  const { context, image } = options;
  if (await isMissing("everything", ["helm", "version"])) return;
  await checkRendering();
  print("The chart renders, and rejects invalid values.");

  const clusterTests = "the tests on a cluster";
  if (context === undefined || image === undefined) {
    return skip(clusterTests, "they need --context and --image (see --help).");
  }
  if (await isMissing(clusterTests, ["kubectl", "--context", context, "version"])) return;
  if (await isMissing(clusterTests, ["openssl", "version"])) return;

  const namespace = await Namespace.create(context);
  const close = async () => (options.keep ? print(`Kept ${namespace.name}.`) : namespace.delete());
  using _signals = closeOnInterrupt({ close });
  try {
    await checkWithApiServer(namespace);
    print(`The API server accepts every option in ${namespace.name}, under Pod Security.`);
    await runScenario({ namespace, image, print });
  } catch (error) {
    process.stderr.write(`FAILED: ${(error as Error).message}\n${await namespace.diagnostics()}\n`);
    process.exitCode = 1;
  } finally {
    await close();
  }
}

/** Runs a command that the tests need, and reports that `what` is skipped if it fails. */
async function isMissing(what: string, command: readonly string[]): Promise<boolean> {
  const problem = await errorMessageOf(async () => void (await run(command)));
  if (problem !== null) skip(what, problem);
  return problem !== null;
}

function skip(what: string, reason: string): void {
  process.stderr.write(`SKIPPED: ${what}: ${reason}\n`);
  if (options.strict) process.exitCode = 1;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
