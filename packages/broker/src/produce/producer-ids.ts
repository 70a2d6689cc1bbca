import { type Failure, failure, isFailure, type Millis } from "@sordini/base";
import { producerEpochMax, type ProducerIdentity } from "@sordini/model";
import { type AllocateProducerIdsReply, producerIdsPerBlock } from "@sordini/metadata";
import { controllerShortTimeoutMs, producerIdsTimeoutMsMax } from "../limits.ts";

export interface ProducerIdsOptions {
  /** Requests a new block of ids from the active controller. */
  readonly allocate: (timeoutMs: Millis) => Promise<AllocateProducerIdsReply | Failure>;
  /** The first id that has not been allocated, according to this broker's metadata. */
  readonly nextProducerId: () => number;
}

/**
 * Assigns producer ids that are unique for the lifetime of the cluster (I29), from blocks that the
 * controller has committed for this broker. The next block is requested before the current one runs
 * out, so that producers rarely wait for the controller.
 */
export class ProducerIds {
  readonly #options: ProducerIdsOptions;
  /** The blocks in order of use. None is empty. */
  readonly #blocks: { next: number; readonly end: number }[] = [];
  #allocation: Promise<Failure | null> | null = null;
  /** The timeout doubles after a failure, because a block whose response is too late is lost. */
  #timeoutMs: Millis = controllerShortTimeoutMs;

  constructor(options: ProducerIdsOptions) {
    this.#options = options;
  }

  /**
   * Handles InitProducerId. A new producer gets a new id. A known producer gets its next epoch,
   * which fences late batches of the previous epoch (KIP-360). It gets a new id instead if its
   * epochs are exhausted. The same applies if this cluster has not allocated its id, because that
   * id could later go to another producer.
   *
   * Fails with COORDINATOR_LOAD_IN_PROGRESS if no ids are left and the controller provides none.
   */
  async init(known: ProducerIdentity | null): Promise<ProducerIdentity | Failure> {
    if (known !== null && this.#canBumpEpoch(known)) {
      return { producerId: known.producerId, producerEpoch: known.producerEpoch + 1 };
    }
    while (this.#blocks.length === 0) {
      const error = await this.#allocateBlock();
      if (error !== null) return noIds(error);
    }
    const producerId = this.#take();
    this.prepare();
    return { producerId, producerEpoch: 0 };
  }

  /**
   * Returns an unused id for a transactional producer without waiting, or null if the next block
   * has not arrived yet. It skips id 0, because every new @platformatic/kafka producer sends that
   * id as a placeholder, and the coordinator would mistake it for the producer that really has id
   * 0.
   */
  tryTake(): number | null {
    const producerId = this.#blocks.length === 0 ? null : this.#take();
    this.prepare();
    return producerId === 0 ? this.tryTake() : producerId;
  }

  /** Requests another block in the background if few ids are left. */
  prepare(): void {
    const left = this.#blocks.reduce((sum, { next, end }) => sum + end - next, 0);
    if (left < producerIdsPerBlock / 2) void this.#allocateBlock();
  }

  #canBumpEpoch({ producerId, producerEpoch }: ProducerIdentity): boolean {
    const isAllocated = producerId >= 0 && producerId < this.#options.nextProducerId();
    return isAllocated && producerEpoch >= 0 && producerEpoch < producerEpochMax;
  }

  #take(): number {
    const [block] = this.#blocks as [{ next: number; readonly end: number }];
    const producerId = block.next++;
    if (block.next === block.end) this.#blocks.shift();
    return producerId;
  }

  /** Requests a block. Concurrent callers share one request. */
  #allocateBlock(): Promise<Failure | null> {
    this.#allocation ??= this.#options.allocate(this.#timeoutMs).then((reply) => {
      this.#allocation = null;
      if (isFailure<AllocateProducerIdsReply>(reply)) {
        this.#timeoutMs = Math.min(2 * this.#timeoutMs, producerIdsTimeoutMsMax);
        return reply;
      }
      this.#timeoutMs = controllerShortTimeoutMs;
      const { firstProducerId, count } = reply;
      this.#blocks.push({ next: firstProducerId, end: firstProducerId + count });
      return null;
    });
    return this.#allocation;
  }
}

function noIds({ message }: Failure): Failure {
  return failure("COORDINATOR_LOAD_IN_PROGRESS", `Cannot allocate producer ids: ${message}`);
}
