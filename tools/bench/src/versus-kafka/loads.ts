import type { Address } from "@sordini/compat/kafka-connection";
import { CpuMeter, exitedChildrenSeconds } from "../processes.ts";
import type { Metrics } from "../row.ts";
import { createTemporaryTopic } from "../temporary-topic.ts";
import { consume, type PerfResult, produce, type ProducerSettings } from "./perf-tools.ts";

/** A workload for Kafka's perf tools, on a new topic with three partitions. */
export interface Load extends ProducerSettings {
  readonly name: string;
  readonly replicationFactor: 1 | 3;
  /** The number of records at scale 1. */
  readonly count: number;
  /** Whether to measure consuming the records instead of producing them. */
  readonly isRead?: boolean;
}

const unreplicated = { replicationFactor: 1, acks: "1", isIdempotent: false } as const;
const replicated = { replicationFactor: 3, acks: "all", isIdempotent: false } as const;
const large = { recordBytes: 1024, count: 1_200_000 } as const;
const small = { recordBytes: 100, count: 6_000_000 } as const;

export const loads: readonly Load[] = [
  { name: "rf3 acks=all 1KiB", ...replicated, ...large },
  { name: "rf3 acks=all 1KiB idempotent", ...replicated, ...large, isIdempotent: true },
  { name: "rf3 acks=all 100B", ...replicated, ...small },
  { name: "rf1 acks=1 1KiB", ...unreplicated, ...large },
  { name: "rf1 acks=1 100B", ...unreplicated, ...small },
  { name: "consume 1KiB", ...unreplicated, ...large, isRead: true },
];

/** A cluster to measure, and the config to use for its topics. */
export interface Contender {
  readonly name: string;
  readonly address: Address;
  /** The client properties that TLS needs, each as `KEY=VALUE`. */
  readonly security: readonly string[];
  readonly pids: readonly number[];
  readonly topicConfig: Readonly<Record<string, string>>;
}

export interface Run {
  readonly classPath: string;
  readonly contender: Contender;
  readonly scale: number;
}

/** Runs a load once on a temporary topic. The client CPU time is that of the perf tool. */
export async function measure(load: Load, { classPath, contender, scale }: Run): Promise<Metrics> {
  await using topic = await createTemporaryTopic({ ...contender, ...load });
  const { address, security, pids } = contender;
  const count = Math.ceil(load.count * scale);
  const test = { classPath, address, security, topic: topic.name, count };
  if (load.isRead === true) await produce(test, load);
  const bytes = test.count * load.recordBytes;
  const cpu = new CpuMeter(pids);
  const toolsBefore = exitedChildrenSeconds();
  const result: PerfResult = await (load.isRead === true ? consume(test) : produce(test, load));
  const toolsAfter = exitedChildrenSeconds();
  return {
    ...result,
    mbPerS: (result.recordsPerS * load.recordBytes) / 1e6,
    brokerCpuSPerGb: cpu.perGb(bytes).brokerCpuSPerGb,
    clientCpuSPerGb:
      toolsBefore === null || toolsAfter === null
        ? null
        : ((toolsAfter - toolsBefore) * 1e9) / bytes,
  };
}
