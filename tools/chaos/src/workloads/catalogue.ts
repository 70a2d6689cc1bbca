import type { Workload } from "../runner/workload.ts";
import { ExportWorkload } from "./export.ts";
import { GroupsWorkload, type Lineups } from "./groups/workload.ts";
import { LogWorkload } from "./log.ts";
import { QueuesWorkload } from "./queues/workload.ts";
import { StreamsWorkload } from "./streams/workload.ts";
import { TransactionsWorkload } from "./transactions/workload.ts";
import { WalletWorkload } from "./wallet/workload.ts";

export interface WorkloadKind {
  /** A description for --help. */
  readonly description: string;
  /** The default of `--rate`. */
  readonly recordsPerSecond: number;
  /** Whether its clients can log in, as `--secure` requires. */
  readonly logsIn: boolean;
  readonly create: (lineups: Lineups) => Workload;
}

/** The workloads that `--workload` can select. */
export const workloadKinds: Readonly<Record<string, WorkloadKind>> = {
  log: {
    description: "idempotent producers and a reader, with some large batches",
    recordsPerSecond: 1000,
    logsIn: true,
    create: () => new LogWorkload(),
  },
  transactions: {
    description: "transactional producers and read_committed readers",
    recordsPerSecond: 1000,
    logsIn: true,
    create: () => new TransactionsWorkload(),
  },
  groups: {
    description: "a consumer group of six processes on twelve partitions",
    recordsPerSecond: 1000,
    logsIn: true,
    create: (lineups) => new GroupsWorkload(lineups),
  },
  queues: {
    description: "three workers with delayed, cancelled, failing and poison jobs",
    recordsPerSecond: 100,
    logsIn: false,
    create: () => new QueuesWorkload(),
  },
  streams: {
    description: "a Streams app on three instances",
    recordsPerSecond: 1000,
    logsIn: false,
    create: () => new StreamsWorkload(),
  },
  wallet: {
    description: "examples/wallet on three instances, with repeated commands and a slow bank",
    recordsPerSecond: 40,
    logsIn: false,
    create: () => new WalletWorkload(),
  },
  export: {
    description: "two `sordini export` processes that follow the topic",
    recordsPerSecond: 1000,
    logsIn: false,
    create: () => new ExportWorkload(),
  },
};
