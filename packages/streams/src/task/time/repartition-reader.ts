import type { Store } from "../../contracts/operator.ts";
import type { InputRecord } from "../../contracts/plan.ts";
import type { TimeAdvice } from "../../contracts/time.ts";
import type { Executor } from "../executor.ts";
import { decodeHead, type Head, type Input } from "../input.ts";
import { Job } from "../job.ts";
import { runHead } from "../stage.ts";
import { parseWatermark, type UpstreamWatermark } from "./format.ts";
import type { ReaderOptions, TimedReader } from "./reader.ts";

const countKey = "partitions";

/** The watermark of each upstream partition. They are stored, because the topic is trimmed. */
export class UpstreamWatermarks {
  smallestMs: number;
  readonly #store: Store;
  readonly #times: number[];

  constructor(store: Store) {
    const length = Number(store.get(countKey) ?? 1);
    this.#store = store;
    this.#times = Array.from({ length }, (_, partition) =>
      Number(store.get(`w${partition}`) ?? -1),
    );
    this.smallestMs = Math.min(...this.#times);
  }

  /** Stores a watermark and returns its job, or returns null if the record is not a watermark. */
  receive(record: InputRecord, executor: Executor): Job | null {
    const watermark = parseWatermark(record);
    if (watermark === null) return null;
    const job = new Job({ kind: "record", record }, "receive");
    executor.run(job, this.#update, watermark);
    return job;
  }

  readonly #update = ({ partition, partitionCount, watermarkMs }: UpstreamWatermark): void => {
    const times = this.#times;
    if (partitionCount > times.length) this.#store.put(countKey, String(partitionCount));
    while (times.length < partitionCount) times.push(-1);
    if (watermarkMs <= (times[partition] as number)) return;
    times[partition] = watermarkMs;
    this.#store.put(`w${partition}`, String(watermarkMs));
    this.smallestMs = Math.min(...times);
  };
}

export interface RepartitionReaderOptions extends ReaderOptions {
  /** Null if the topic carries no watermarks. */
  readonly upstream: UpstreamWatermarks | null;
  /** Whether to interleave the records with the task's other inputs by their event times. */
  readonly mergesByTime: boolean;
}

/** Reads a repartition topic in the order of its offsets. */
export class RepartitionReader implements TimedReader {
  readonly input: Input;
  advice: TimeAdvice | null = null;
  readonly #options: RepartitionReaderOptions;
  /** The input's next record, once `peek` has decoded it. */
  #decoded: Head | null = null;

  constructor(options: RepartitionReaderOptions) {
    this.input = options.input;
    this.#options = options;
  }

  get watermarkMs(): number {
    return this.#options.upstream?.smallestMs ?? -1;
  }

  get nextOffset(): number {
    return this.input.position;
  }

  peek(): number | null {
    const { input, mergesByTime } = this.#options;
    const head = input.peek();
    if (head === null) return mergesByTime && !input.isAtEnd ? null : Infinity;
    // Reading the input with the smallest watermark first keeps the state small.
    if (!mergesByTime) return this.watermarkMs;
    if (this.#decoded === null && parseWatermark(head.record) !== null) return this.watermarkMs;
    this.#decoded ??= decodeHead(input.source, head.record);
    return this.#decoded.message?.meta.timeMs ?? -1;
  }

  runNext(): Job {
    const { input, upstream, executor } = this.#options;
    const { record } = input.take();
    const decoded = this.#decoded;
    this.#decoded = null;
    const watermarkJob = upstream?.receive(record, executor) ?? null;
    if (watermarkJob !== null) return watermarkJob;
    const job = new Job({ kind: "record", record });
    return runHead(job, decoded ?? decodeHead(input.source, record), this.#options);
  }
}
