// `npm run task bench:acls`: measures the share of a broker's CPU profile that authorization takes.

import { mkdtempDisposableSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NewAcl } from "@sordini/client";
import { type BenchCluster, withCluster } from "../bench-cluster.ts";
import { parseFlags, scaleOf, UsageError } from "../options.ts";
import { loads } from "./loads.ts";
import { countSamples, type CpuProfile, type Interval } from "./profile.ts";

const aclCount = 10_000;
const aclsPerRequest = 1000;
const topics = Array.from({ length: 100 }, (_, index) => `team-${index}.orders`);
const loadMsAtScale1 = 15_000;

const help = `Loads ${aclCount} ACLs into one broker, produces and fetches as an ordinary user, and
prints the share of the broker's CPU profile that authorization takes.

Usage: npm run task bench:acls [-- options]

Options:
  --scale FACTOR  Multiply the duration of each load by FACTOR, at most 10 (default: 1)
  -h, --help      Show this text
`;

interface Measurement extends Interval {
  readonly name: string;
  readonly produced: number;
}

try {
  const values = parseFlags(process.argv.slice(2), {
    scale: { type: "string" },
    help: { type: "boolean", short: "h" },
  });
  process.stdout.write(values.help === true ? help : await profile(scaleOf(values.scale, false)));
} catch (error) {
  process.stderr.write(`bench:acls: ${(error as Error).message}\n`);
  process.exit(error instanceof UsageError ? 2 : 1);
}

/** Runs the loads against a profiled broker, and returns a line for each. */
async function profile(scale: number): Promise<string> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-profile-"));
  const measurements = await withCluster((bench) => runLoads(bench, loadMsAtScale1 * scale), {
    brokers: 1,
    secure: { authentication: "mtls" },
    // Without fsync, the broker spends less time on each request, so the share is higher.
    settings: { "sordini.log.durability": "page-cache" },
    launcher: ["env", `NODE_OPTIONS=--cpu-prof --cpu-prof-dir=${directory.path}`],
  });
  const cpuProfile = readMainThreadProfile(directory.path);
  const lines = measurements.map(({ name, produced, ...interval }) => {
    const { busy, authorization } = countSamples(cpuProfile, interval);
    if (busy === 0) throw new Error(`The profile has no samples for the load "${name}"`);
    const percent = ((100 * authorization) / busy).toFixed(2);
    const basis = `${authorization} of ${busy} busy samples, ${produced} records`;
    return `${name}: authorization takes ${percent} % with ${aclCount} ACLs (${basis})\n`;
  });
  return lines.join("");
}

async function runLoads({ cluster, client }: BenchCluster, loadMs: number): Promise<Measurement[]> {
  const admin = client.admin();
  await admin.createTopics(topics.map((name) => ({ name, partitions: 1, replicationFactor: 1 })));
  for (let first = 0; first < aclCount; first += aclsPerRequest) {
    await admin.createAcls(
      Array.from({ length: aclsPerRequest }, (_, index) => aclAt(first + index)),
    );
  }
  const user = await cluster.security.createUser("bench", { produce: ["team-*"], consume: topics });
  const measurements: Measurement[] = [];
  for (const [name, load] of Object.entries(loads)) {
    // This run warms up the broker's JIT compiler.
    await load({ user, topics, signal: AbortSignal.timeout(Math.ceil(loadMs / 3)) });
    const fromUs = nowUs();
    const produced = await load({ user, topics, signal: AbortSignal.timeout(Math.ceil(loadMs)) });
    measurements.push({ name, produced, fromUs, toUs: nowUs() });
  }
  return measurements;
}

/** The ACLs are for other users, but all apply to the measured topics, by name or by prefix. */
function aclAt(index: number): NewAcl {
  const topic = topics[index % topics.length] as string;
  const userIndex = Math.floor(index / topics.length);
  const isPrefixed = userIndex % 2 === 0;
  return {
    principal: `User:CN=other-${userIndex}`,
    operation: userIndex % 3 === 0 ? "write" : "read",
    permission: userIndex % 5 === 0 ? "deny" : "allow",
    resourceType: "topic",
    resourceName: isPrefixed ? topic.replace(/orders$/, "") : topic,
    patternType: isPrefixed ? "prefixed" : "literal",
  };
}

/** Node names a profile `CPU.DATE.TIME.PID.THREAD.SEQUENCE.cpuprofile`. */
function readMainThreadProfile(directory: string): CpuProfile {
  const file = readdirSync(directory).find((name) => name.split(".")[4] === "0");
  if (file === undefined) throw new Error("The broker did not write a CPU profile");
  return JSON.parse(readFileSync(join(directory, file), "utf8")) as CpuProfile;
}

function nowUs(): number {
  return Number(process.hrtime.bigint() / 1000n);
}
