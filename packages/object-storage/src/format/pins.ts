// A pin is an object that a restore writes to keep its backup from expiring. Everything about a pin
// is in its name, `<cluster id>/pins/<backup id>.<expiry time>`, so the cluster only lists them.

import type { Millis, Uuid } from "@sordini/base";
import type { ReadPorts } from "./documents.ts";
import { listAll } from "./object-store.ts";

export interface Pin {
  /** The cluster that created the backup. */
  readonly clusterId: Uuid;
  readonly backupId: string;
  /** The Unix time from which the cluster ignores and deletes the pin. */
  readonly expiresAtMs: Millis;
}

/** How long the pin of an interrupted restore lasts. A running restore renews its pin. */
export const pinLifetimeMs = 86_400_000;

/** Returns the full name of a pin's object. */
export function pinNameOf({ clusterId, backupId, expiresAtMs }: Pin): string {
  return `${clusterId}/pins/${backupId}.${expiresAtMs}`;
}

/** Lists the pins of a cluster's backups, expired or not. Rejects with an ObjectStoreError. */
export async function listPins({ store }: Pick<ReadPorts, "store">, clusterId: Uuid) {
  const prefix = `${clusterId}/pins/`;
  const pins: Pin[] = [];
  for await (const { name } of listAll(store, prefix)) {
    const [, backupId, expiry] = /^(.+)\.(\d+)$/.exec(name.slice(prefix.length)) ?? [];
    if (backupId !== undefined) pins.push({ clusterId, backupId, expiresAtMs: Number(expiry) });
  }
  return pins;
}
