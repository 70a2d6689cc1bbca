import type { PartitionRef } from "@sordini/metadata";
import type { Call, Caller } from "../src/admission/caller.ts";
import { anonymousPrincipal, crc32c, type Failure, isFailure } from "@sordini/base";
import { BatchBuilder, iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import {
  type Acks,
  type DeleteRecordsPartition,
  type ListOffsetsPartition,
  type FetchRequest,
  type FetchResponse,
  type PartitionFailure,
  type ProduceSuccess,
} from "../src/api.ts";
import type { Broker } from "../src/broker.ts";
import { fetchOnce } from "../src/requests/fetch-once.ts";
import type { VirtualTime } from "./virtual-time.ts";

/** Returns an anonymous caller with this address. */
export function callerAt(address: string): Caller {
  return { address, listener: "CLIENTS", clientId: "", principal: anonymousPrincipal };
}

/** Returns the context of a request from that caller. */
export function callFrom(address: string, timeoutMs = 60_000): Call {
  return { caller: callerAt(address), timeoutMs };
}

export interface ProduceOptions {
  /** The caller's address. */
  readonly caller?: string;
  readonly acks?: Acks | number;
  readonly timeoutMs?: number;
  readonly leaderEpoch?: number;
}

/** Calls one broker as a listener would, and waits in virtual time. */
export class TestClient {
  readonly #broker: Broker;
  readonly #time: VirtualTime;

  constructor(broker: Broker, time: VirtualTime) {
    this.#broker = broker;
    this.#time = time;
  }

  /** Sends one batch without waiting. The response is added to the returned object. */
  send(ref: PartitionRef, values: readonly string[], options: ProduceOptions = {}): Sent {
    return this.sendBatches(ref, batchOf(values), options);
  }

  sendBatches(ref: PartitionRef, batches: Uint8Array, options: ProduceOptions = {}): Sent {
    const { caller = "test", acks = -1, timeoutMs = 5000, leaderEpoch = -1 } = options;
    const sent: Sent = { responses: [] };
    const partitions = [{ ...ref, leaderEpoch, batches }];
    void this.#broker.api.produce(
      { acks, partitions, onResult: (_, result) => sent.responses.push(result) },
      callFrom(caller, timeoutMs),
    );
    return sent;
  }

  /** Sends one batch and waits for the response. */
  async produce(
    ref: PartitionRef,
    values: readonly string[],
    options: ProduceOptions = {},
  ): Promise<ProduceSuccess | PartitionFailure> {
    const sent = this.send(ref, values, options);
    await this.#time.until(() => sent.responses.length > 0);
    return sent.responses[0]!;
  }

  /** Fetches without waiting for data. */
  async fetch(
    ref: PartitionRef,
    request: Partial<FetchRequest> & { offset?: number; leaderEpoch?: number } = {},
  ): Promise<FetchResponse[number]> {
    const pending = this.poll(ref, { maxWaitMs: 0, ...request });
    await this.#time.until(() => pending.response !== undefined);
    return pending.response![0]!;
  }

  /** Starts a fetch without waiting. The response is added to the returned object. */
  poll(
    ref: PartitionRef,
    request: Partial<FetchRequest> & { offset?: number; leaderEpoch?: number } = {},
  ): Poll {
    const { offset = 0, leaderEpoch = -1, ...rest } = request;
    const handle = fetchOnce(this.#broker.api, {
      caller: callerAt("test"),
      partitions: [{ ...ref, leaderEpoch, offset, bytesMax: 1 << 20 }],
      isolation: "readUncommitted",
      minBytes: 1,
      maxWaitMs: 500,
      bytesMax: 1 << 20,
      ...rest,
    });
    const pending: Poll = { response: undefined, cancel: () => handle.cancel() };
    void handle.response.then((response) => (pending.response = response));
    return pending;
  }

  async listOffsets(partitions: readonly ListOffsetsPartition[], call: Call) {
    return admitted(await this.#broker.api.listOffsets(partitions, call));
  }

  async deleteRecords(partitions: readonly DeleteRecordsPartition[], call: Call) {
    return admitted(await this.#broker.api.deleteRecords(partitions, call));
  }

  /** Reads the values of all committed records of a partition, starting at `from`. */
  async read(ref: PartitionRef, from = 0): Promise<string[]> {
    const values: string[] = [];
    for (let offset = from; ;) {
      const result = await this.fetch(ref, { offset });
      if ("error" in result) throw new Error(`${result.error}: ${result.message}`);
      for (const bytes of result.recordSets) values.push(...valuesOf(bytes));
      if (result.nextOffset === offset) return values;
      offset = result.nextOffset;
    }
  }
}

function admitted<T extends object>(response: T | Failure): T {
  if (isFailure<T>(response)) throw new Error(response.message);
  return response;
}

export interface Sent {
  readonly responses: (ProduceSuccess | PartitionFailure)[];
}

export interface Poll {
  response: FetchResponse | undefined;
  cancel(): void;
}

export interface Idempotence {
  readonly id: number;
  readonly epoch: number;
  readonly baseSequence: number;
}

export function batchOf(
  values: readonly string[],
  producer?: Idempotence,
  startMs = 1000,
): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1 << 24 });
  for (const [i, value] of values.entries()) builder.append({ value }, startMs + i);
  return builder.build(producer === undefined ? { crc32c } : { crc32c, producer });
}

export function valuesOf(bytes: Uint8Array): string[] {
  return [...iterateBatches(bytes)].flatMap((batch) =>
    [...iterateRecords(recordBytesOf(bytes, batch), batch.header)].map(({ value }) =>
      new TextDecoder().decode(value ?? undefined),
    ),
  );
}
