import { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import {
  type Adapter,
  type ClientUnderTest,
  heartbeatIntervalMs,
  type Prepared,
  sessionTimeoutMs,
  UnsupportedError,
} from "../adapter.ts";
import { administering } from "./admin.ts";
import { producing } from "./produce.ts";
import { reading } from "./consume.ts";
import { sharing } from "./groups.ts";
import type { Check } from "./context.ts";
import { surviving } from "./failover.ts";

/** What users do with a client, in the order of the report. */
export const checks: readonly Check[] = [
  ...producing, ...reading, ...sharing,
  ...administering, ...surviving,
];

/** Broker settings that shorten the waits for compaction and for a dead group member. */
export const brokerSettings = {
  "log.cleaner.backoff.ms": "500",
  "group.consumer.session.timeout.ms": String(sessionTimeoutMs),
  "group.consumer.heartbeat.interval.ms": String(heartbeatIntervalMs),
};

export interface Result {
  readonly check: string;
  readonly outcome: "passed" | "failed" | "unsupported";
  /** Why it did not pass. */
  readonly why: string | null;
}

export interface ExamOptions {
  readonly client: ClientUnderTest;
  readonly prepared: Prepared;
  readonly cluster: Cluster;
  readonly checks: readonly Check[];
  readonly onResult?: (result: Result) => void;
}

/** Nobody listens there: each client has to find the cluster by the other addresses. */
const deadAddress = "127.0.0.1:1";
const checkMsMax = 180_000;

/** Asks one client to do all that users do. Never rejects for what the client does. */
export async function examine(options: ExamOptions): Promise<readonly Result[]> {
  const { client, prepared, cluster, onResult } = options;
  await using sordini = new Client({ bootstrap: cluster.bootstrap });
  await using admin = sordini.admin();
  const results: Result[] = [];
  for (const [index, check] of options.checks.entries()) {
    const topic = `${client.name.replaceAll(/[^a-z]/g, "-")}-${index}-${process.pid}`;
    const bootstrap = `${deadAddress},${cluster.bootstrap}`;
    const adapter = await prepared.open(bootstrap);
    const others: Adapter[] = [];
    const openAnother = async (library = prepared): Promise<Adapter> => {
      const other = await (library.openApart?.(bootstrap) ?? library.open(bootstrap));
      others.push(other);
      return other;
    };
    const surroundings = { client, adapter, openAnother, cluster, sordini, admin, topic };
    const result = await outcomeOf(check.name, check.run(surroundings));
    await Promise.all([adapter, ...others].map((each) => each.close()));
    results.push(result);
    onResult?.(result);
  }
  return results;
}

/** What became of the check of that name; one that takes too long has failed. */
export async function outcomeOf(check: string, run: Promise<void>): Promise<Result> {
  const { promise: isLate, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    reject(new Error(`it was not done after ${checkMsMax / 1000} s`));
  }, checkMsMax);
  try {
    await Promise.race([run, isLate]);
    return { check, outcome: "passed", why: null };
  } catch (error) {
    const why = (error as Error).message;
    return { check, outcome: error instanceof UnsupportedError ? "unsupported" : "failed", why };
  } finally {
    clearTimeout(timer);
  }
}
