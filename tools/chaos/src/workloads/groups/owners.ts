import type { MemberEvent } from "./events.ts";

/** Tracks which partitions each member considers its own, since those are the ones it reads. */
export class Owners {
  readonly #byMember = new Map<string, Set<number>>();

  observe(event: MemberEvent): void {
    const owned = this.#byMember.get(event.member) ?? new Set();
    this.#byMember.set(event.member, owned);
    if (event.kind === "assigned") for (const partition of event.partitions) owned.add(partition);
    if (event.kind === "released") for (const each of event.partitions) owned.delete(each);
    if (event.kind === "killed") owned.clear();
  }

  partitionsOf(member: string): readonly number[] {
    return [...(this.#byMember.get(member) ?? [])].sort((a, b) => a - b);
  }

  membersOf(partition: number): readonly string[] {
    return [...this.#byMember].flatMap(([member, owned]) => (owned.has(partition) ? member : []));
  }
}
