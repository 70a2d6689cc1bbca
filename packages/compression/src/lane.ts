import type { RecordsQueryResult, OpaqueBatch, RecordsQuery } from "@sordini/records";
import { waitingBytesMax, waitingCountMax, waitingCountPerCallerMax } from "./limits.ts";
import { Shares } from "./shares.ts";

export interface Job {
  readonly batch: OpaqueBatch;
  readonly question: RecordsQuery;
  readonly answer: (result: RecordsQueryResult<RecordsQuery>) => void;
}

export interface ServedJob extends Job {
  /** To be told how long the thread was busy with it. */
  readonly charge: (ms: number) => void;
}

/**
 * What waits for a thread, shared out by time and not by count: between addresses, and then between
 * the connections of each. So neither long work nor many connections keep the others waiting.
 */
export class Lane {
  readonly #addresses = new Shares<Shares<Job[]>>();
  readonly #waiting = new Map<string, number>();
  #count = 0;
  #bytes = 0;

  /** A caller of whom nothing waits always has room, or others could lock it out. */
  hasRoom(caller: string): boolean {
    const own = this.#waiting.get(caller) ?? 0;
    if (own === 0) return true;
    if (own >= waitingCountPerCallerMax || this.#count >= waitingCountMax) return false;
    return this.#bytes < waitingBytesMax;
  }

  push(caller: string, job: Job): void {
    const connections = this.#addresses.enter(addressOf(caller), () => new Shares());
    connections.enter(caller, () => []).push(job);
    this.#waiting.set(caller, (this.#waiting.get(caller) ?? 0) + 1);
    this.#count++;
    this.#bytes += job.batch.block.length;
  }

  shift(): ServedJob | undefined {
    const address = this.#addresses.next();
    const connection = address?.item.next();
    const job = connection?.item.shift();
    if (address === undefined || connection === undefined || job === undefined) return undefined;
    const own = (this.#waiting.get(connection.name) as number) - 1;
    if (own > 0) this.#waiting.set(connection.name, own);
    else this.#waiting.delete(connection.name);
    this.#count--;
    this.#bytes -= job.batch.block.length;
    const charge = (ms: number): void => {
      address.usedMs += ms;
      connection.usedMs += ms;
    };
    return { ...job, charge };
  }
}

/** Of `address:port`, as connections are named. */
function addressOf(caller: string): string {
  return caller.slice(0, Math.max(0, caller.lastIndexOf(":")));
}
