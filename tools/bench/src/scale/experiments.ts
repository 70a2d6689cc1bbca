// This file defines what `bench:scale` measures. README.md explains the method.

/** A load that grows with the number of brokers, so that each broker has the same work to do. */
export interface ScaledLoad {
  readonly label: string;
  readonly recordBytes: number;
  readonly batchBytes: number;
  /** Each producer writes to one partition, and waits for one batch at a time. */
  readonly producersPerBroker: number;
}

export interface Experiment {
  readonly name: "scale-out" | "one-server";
  /** The numbers of brokers, in rising order. The first is the baseline. */
  readonly sizes: readonly number[];
  readonly replicationFactor: number;
  /** The cores that each broker may use. Each load runs with each limit, and null means none. */
  readonly limits: readonly (number | null)[];
}

export const partitionsPerBroker = 4;

export const loads: readonly ScaledLoad[] = [
  { label: "64 KiB batches", recordBytes: 1024, batchBytes: 64 << 10, producersPerBroker: 16 },
  { label: "Single records", recordBytes: 100, batchBytes: 100, producersPerBroker: 32 },
];

/** With these limits, all brokers and the client fit on two cores. */
export const experiments: readonly Experiment[] = [
  { name: "scale-out", sizes: [3, 6, 9], replicationFactor: 3, limits: [0.12] },
  { name: "one-server", sizes: [1, 2], replicationFactor: 1, limits: [0.25, null] },
];
