import { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import {
  type Adapter,
  type ClientUnderTest,
  heartbeatIntervalMs,
  NotTestedError,
  type PreparedClient,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { adminChecks } from "./admin.ts";
import { produceChecks } from "./produce.ts";
import { consumeChecks } from "./consume.ts";
import { groupChecks } from "./groups.ts";
import type { Check, OpenOptions } from "./context.ts";
import { failoverChecks } from "./failover.ts";
import { transactionChecks, transactionFailoverChecks } from "./transactions.ts";

/** All checks, in the order of the rows in docs/compatibility.md. */
export const checks: readonly Check[] = [
  ...produceChecks,
  ...consumeChecks,
  ...groupChecks,
  ...transactionChecks,
  ...adminChecks,
  ...failoverChecks,
  ...transactionFailoverChecks,
];

/** Broker settings that shorten the waits for compaction and for a dead group member. */
export const brokerSettings = {
  "log.cleaner.backoff.ms": "500",
  "group.consumer.session.timeout.ms": String(sessionTimeoutMs),
  "group.consumer.heartbeat.interval.ms": String(heartbeatIntervalMs),
};

export interface Result {
  readonly check: string;
  /**
   * "unsupported" means that the client lacks the feature, and "untested" that its adapter does not
   * exercise it.
   */
  readonly outcome: "passed" | "failed" | "unsupported" | "untested";
  /** The reason why the check did not pass. */
  readonly reason: string | null;
}

export interface RunChecksOptions {
  readonly client: ClientUnderTest;
  readonly prepared: PreparedClient;
  readonly cluster: Cluster;
  readonly checks: readonly Check[];
  readonly onResult?: (result: Result) => void;
}

/** An unreachable address. It comes first in the bootstrap list, so every client must skip it. */
const deadAddress = "127.0.0.1:1";
const checkMsMax = 180_000;

/** Runs checks with one client. A check that fails is reported in its result and does not throw. */
export async function runChecks(options: RunChecksOptions): Promise<readonly Result[]> {
  const { client, prepared, cluster, onResult } = options;
  await using sordini = new Client({ bootstrap: cluster.bootstrap });
  const admin = sordini.admin();
  const results: Result[] = [];
  for (const [index, check] of options.checks.entries()) {
    const topic = `${client.name.replaceAll(/[^a-z]/g, "-")}-${index}-${process.pid}`;
    const bootstrap = `${deadAddress},${cluster.bootstrap}`;
    const adapter = await prepared.open(bootstrap);
    const others: Adapter[] = [];
    const openAnother = async (choice: OpenOptions = {}): Promise<Adapter> => {
      const { library = prepared, bootstrap: servers = bootstrap } = choice;
      const other = await (library.openInSubprocess?.(servers) ?? library.open(servers));
      others.push(other);
      return other;
    };
    const context = { client, adapter, openAnother, cluster, sordini, admin, topic };
    const result = await outcomeOf(check.name, check.run(context));
    await Promise.all([adapter, ...others].map((each) => each.close()));
    results.push(result);
    onResult?.(result);
  }
  return results;
}

/** Waits for a running check and returns its result. A check that times out has failed. */
export async function outcomeOf(check: string, run: Promise<void>): Promise<Result> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    reject(new Error(`The check did not finish within ${checkMsMax / 1000} s`));
  }, checkMsMax);
  try {
    await Promise.race([run, timeout]);
    return { check, outcome: "passed", reason: null };
  } catch (error) {
    const reason = (error as Error).message;
    if (error instanceof UnsupportedError) return { check, outcome: "unsupported", reason };
    if (error instanceof NotTestedError) return { check, outcome: "untested", reason };
    return { check, outcome: "failed", reason };
  } finally {
    clearTimeout(timer);
  }
}
