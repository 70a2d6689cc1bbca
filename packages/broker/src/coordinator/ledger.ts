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

/** What one principal is charged for one entry, in each budget. */
interface Charge {
  readonly principal: string;
  readonly amounts: number[];
}

const ownerHeader = "sordini.owner";

/**
 * Charges each principal for what it has added to the entries of one shard
 * (docs/design/requests.md#budgets). Records name the entry's owner in a header, and the next
 * coordinator charges the entry to that principal. The total of an entry is always measured from
 * the state, so it cannot drift.
 */
export class Ledger<T extends CoordinatorTypes> {
  readonly #accounting: Accounting<T>;
  /** In each list, the principal that last made the entry grow comes first. */
  readonly #charges = new Map<string, readonly Charge[]>();
  /** The entries that may have changed since they were measured. */
  readonly #stale = new Set<string>();
  #isClosed = false;

  constructor(accounting: Accounting<T> = { budgets: [], usageOf: () => [], entryOf: () => null }) {
    this.#accounting = accounting;
  }

  /** Returns the principal that is charged the most for the entry. */
  ownerOf(entry: string): string {
    let largest: Charge | undefined;
    for (const charge of this.#charges.get(entry) ?? []) {
      if (largest === undefined || totalOf(charge) > totalOf(largest)) largest = charge;
    }
    return largest?.principal ?? anonymousPrincipal;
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
    if (this.#charges.get(entry)?.some((charge) => totalOf(charge) > 0)) return;
    const owner = view.readHeaders().find(({ key }) => key === ownerHeader)?.value;
    if (owner) this.#charges.set(entry, [this.#emptyCharge(utf8Decode(owner))]);
    else if (view.value !== null) this.#charges.delete(entry);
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

  /** Measures the stale entries. `principal` has caused their changes, if it is given. */
  settle(state: T["state"], principal?: string): void {
    for (const entry of this.#stale) this.measure(state, entry, principal);
  }

  /**
   * Measures one entry, and charges or refunds the difference to `principal`. The default is the
   * principal that last made the entry grow. The rest of a refund goes to the other principals.
   */
  measure(state: T["state"], entry: string, principal?: string): void {
    this.#stale.delete(entry);
    if (this.#isClosed) return;
    const before = this.#charges.get(entry) ?? [];
    const changes = this.#accounting
      .usageOf(state, entry)
      .map((amount, i) => before.reduce((rest, { amounts }) => rest - (amounts[i] ?? 0), amount));
    const actor = principal ?? before[0]?.principal ?? anonymousPrincipal;
    const own = before.find((each) => each.principal === actor) ?? this.#emptyCharge(actor);
    const ownFirst = [own, ...before.filter((each) => each !== own)];
    changes.forEach((change, i) => this.#distribute(change, ownFirst, i));
    const ordered = changes.some((change) => change > 0) ? ownFirst : before;
    const after = ordered.filter((charge) => totalOf(charge) > 0);
    // The copy has no spare capacity, which would cost over 100 bytes for each entry.
    if (after.length > 0) this.#charges.set(entry, after.slice());
    else this.#charges.delete(entry);
  }

  /** Releases all charges when the shard stops. */
  close(): void {
    this.#isClosed = true;
    for (const { principal, amounts } of [...this.#charges.values()].flat()) {
      this.#accounting.budgets.forEach((budget, i) => budget.release(principal, amounts[i] ?? 0));
    }
    this.#charges.clear();
  }

  #emptyCharge(principal: string): Charge {
    return { principal, amounts: this.#accounting.budgets.map(() => 0) };
  }

  /** Adds a positive change to the first charge, or takes a negative one from each in order. */
  #distribute(change: number, charges: readonly Charge[], budgetIndex: number): void {
    const budget = this.#accounting.budgets[budgetIndex] as Budget;
    let rest = change;
    for (const { principal, amounts } of charges) {
      if (rest === 0) return;
      const charged = amounts[budgetIndex] ?? 0;
      const amount = Math.max(rest, -charged);
      amounts[budgetIndex] = charged + amount;
      rest -= amount;
      if (amount > 0) budget.acquire(principal, amount);
      else budget.release(principal, -amount);
    }
  }
}

function totalOf({ amounts }: Charge): number {
  return amounts.reduce((sum, amount) => sum + amount, 0);
}
