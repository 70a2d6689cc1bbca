import { anonymousPrincipal, type Budget, utf8Decode } from "@sordini/base";
import type { RecordHeader, RecordView } from "@sordini/records";
import type { BatchToWrite, Marker } from "./batch-codec.ts";
import type { CoordinatorTypes, ImageOf } from "./state-machine.ts";

/** How a coordinator's state is charged. An entry is a group, a transactional id or a subject. */
export interface Accounting<T extends CoordinatorTypes> {
  readonly budgets: readonly Budget[];
  /** Returns what an entry uses of each of `budgets`. */
  usageOf(state: T["state"], entry: string): readonly number[];
  /** Returns the entry that a record changes, or null if it need not name an owner. */
  entryOf(record: T["record"]): string | null;
  /** Returns the entries that a marker is about to change. */
  entriesOfMarker?(image: ImageOf<T>, marker: Marker): readonly string[];
}

interface Charge {
  readonly owner: string;
  readonly amounts: readonly number[];
}

const ownerHeader = "sordini.owner";
const noCharge: Charge = { owner: anonymousPrincipal, amounts: [] };

/**
 * Charges each entry of one shard to its owner, which is the principal that last made it grow
 * (docs/adr/0084). Records name the owner in a header, so the next coordinator charges the same
 * principal. Amounts are always measured from the state, so they cannot drift.
 */
export class Ledger<T extends CoordinatorTypes> {
  readonly #accounting: Accounting<T>;
  readonly #charges = new Map<string, Charge>();
  /** The entries that may have changed since they were measured. */
  readonly #stale = new Set<string>();
  #isClosed = false;

  constructor(accounting: Accounting<T> = { budgets: [], usageOf: () => [], entryOf: () => null }) {
    this.#accounting = accounting;
  }

  ownerOf(entry: string): string {
    return (this.#charges.get(entry) ?? noCharge).owner;
  }

  /** Returns the header that names the record's owner. Anonymous records have none. */
  headerOf(record: T["record"]): RecordHeader | null {
    const entry = this.#accounting.entryOf(record);
    const owner = entry === null ? anonymousPrincipal : this.ownerOf(entry);
    return owner === anonymousPrincipal ? null : { key: ownerHeader, value: owner };
  }

  /** Takes the owner from a committed record, unless its entry is already charged. */
  onReplayed(record: T["record"], view: RecordView): void {
    const entry = this.#accounting.entryOf(record);
    if (entry === null) return;
    this.#stale.add(entry);
    if ((this.#charges.get(entry) ?? noCharge).amounts.length > 0) return;
    const owner = view.readHeaders().find(({ key }) => key === ownerHeader)?.value;
    if (owner) this.#charges.set(entry, { ...noCharge, owner: utf8Decode(owner) });
  }

  /** Marks the entries that a batch changes in `image`, for the next `settle`. */
  markStale(image: ImageOf<T>, batch: BatchToWrite<T["record"]> | null): void {
    if (batch === null) return;
    const entries =
      batch.kind === "marker"
        ? this.#accounting.entriesOfMarker?.(image, batch)
        : batch.records.map((record) => this.#accounting.entryOf(record));
    for (const entry of entries ?? []) if (entry !== null) this.#stale.add(entry);
  }

  /** Measures the stale entries. A given `principal` becomes the owner of those that grew. */
  settle(state: T["state"], principal?: string): void {
    for (const entry of this.#stale) this.measure(state, entry, principal);
  }

  /** Measures one entry. If it has grown, a given `principal` becomes its owner. */
  measure(state: T["state"], entry: string, principal?: string): void {
    this.#stale.delete(entry);
    if (this.#isClosed) return;
    const before = this.#charges.get(entry) ?? noCharge;
    const amounts = this.#accounting.usageOf(state, entry);
    if (amounts.every((amount, i) => amount === before.amounts[i])) return;
    const hasGrown = amounts.some((amount, i) => amount > (before.amounts[i] ?? 0));
    const owner = hasGrown ? (principal ?? before.owner) : before.owner;
    this.#release(before);
    this.#accounting.budgets.forEach((budget, i) => budget.acquire(owner, amounts[i] ?? 0));
    if (amounts.some((amount) => amount > 0)) this.#charges.set(entry, { owner, amounts });
    else this.#charges.delete(entry);
  }

  /** Releases all charges when the shard stops. */
  close(): void {
    this.#isClosed = true;
    for (const charge of this.#charges.values()) this.#release(charge);
    this.#charges.clear();
  }

  #release({ owner, amounts }: Charge): void {
    this.#accounting.budgets.forEach((budget, i) => budget.release(owner, amounts[i] ?? 0));
  }
}
