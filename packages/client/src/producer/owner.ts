import type { SordiniError } from "../errors.ts";
import type { ProducerSettings } from "../options/options.ts";

/** A waiting call, or one producer's records in a batch. */
export interface Pending {
  /** Settles when the records have been acknowledged or have failed. */
  whenSettled(): Promise<unknown>;
  /** Reports `error` to the application. Records that are in a batch stay there. */
  fail(error: SordiniError): void;
}

/** The options that may differ between producers that share an accumulator. */
export type OwnSettings = Pick<ProducerSettings, "partitioner">;

/** Tracks what one producer has pending in an accumulator that it shares with others. */
export class Owner {
  readonly settings: OwnSettings;
  readonly #busyOwners: Set<Owner>;
  readonly #pending = new Set<Pending>();
  #forParts: Owner | null = null;
  bufferedBytes = 0;

  /** The owner is in `busyOwners` while it has something pending, so an idle one is garbage. */
  constructor(settings: OwnSettings, busyOwners: Set<Owner>) {
    this.settings = settings;
    this.#busyOwners = busyOwners;
  }

  get isIdle(): boolean {
    return this.#pending.size === 0;
  }

  /** Returns the owner for the parts of a split batch, whose records are pending here already. */
  forParts(): Owner {
    return (this.#forParts ??= new Owner(this.settings, new Set()));
  }

  add(pending: Pending): void {
    if (this.isIdle) this.#busyOwners.add(this);
    this.#pending.add(pending);
  }

  delete(pending: Pending): void {
    this.#pending.delete(pending);
    if (this.isIdle) this.#busyOwners.delete(this);
  }

  /** Resolves once everything that is pending now has succeeded or failed. */
  whenSettled(): Promise<unknown> {
    return Promise.allSettled(Array.from(this.#pending, (pending) => pending.whenSettled()));
  }

  fail(error: SordiniError): void {
    for (const pending of this.#pending) pending.fail(error);
  }
}
