// This file lists the programs that are compared. drivers.ts has the code for each client.

export const workloads = {
  consume: { title: "Consuming", note: "Each record is parsed as JSON" },
  chunks: { title: "Sending 500 at a time", note: "Each call is awaited" },
  handlers: { title: "Sending from 64 handlers", note: "Each awaits one record" },
  "one-by-one": { title: "Sending from one handler", note: "It awaits each record" },
} as const;

export type Workload = keyof typeof workloads;

export const chunkRecords = 500;
export const handlerCount = 64;

export type ClientName = "sordini" | "kafkajs" | "confluent" | "platformatic";

export interface Program {
  readonly workload: Workload;
  readonly client: ClientName;
  readonly isTuned: boolean;
}

/** The workloads for which a client offers a faster setting or API than its natural program's. */
export const tunable: Readonly<Record<ClientName, readonly Workload[]>> = {
  sordini: [],
  kafkajs: ["consume"],
  confluent: ["consume", "chunks", "handlers", "one-by-one"],
  platformatic: ["consume", "handlers"],
};

/** Added to a client's name if it runs with tuned settings, as in "kafkajs, tuned". */
export const tunedSuffix = ", tuned";
