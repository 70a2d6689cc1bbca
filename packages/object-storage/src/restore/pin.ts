import type { Timer } from "@sordini/base";
import type { Backup } from "../format/backup.ts";
import { putDocument } from "../format/documents.ts";
import { callOptionsFor, ObjectStoreError } from "../format/object-store.ts";
import { pinLifetimeMs, pinNameOf } from "../format/pins.ts";
import { withRetries } from "../format/retries.ts";
import type { RestorePorts } from "./ports.ts";

const renewalMs = 3_600_000;

/**
 * Keeps a backup from expiring while `restore` runs. If that rejects, the pin stays until it
 * expires, so that the restore can be resumed. A store that refuses the pin causes only a note,
 * because a restore must also work with read-only credentials.
 */
export async function whilePinned(
  ports: RestorePorts,
  { backup, onNote }: { readonly backup: Backup; readonly onNote: (text: string) => void },
  restore: () => Promise<void>,
): Promise<void> {
  const { clusterId, id: backupId } = backup;
  const names: string[] = [];
  let timer: Timer | undefined;
  const noteAs = (text: string) => (error: unknown) => {
    if (error instanceof ObjectStoreError) onNote(`${text}: ${error.message}`);
    else if (ports.signal?.aborted !== true) throw error;
  };
  const renew = async (): Promise<void> => {
    timer = ports.timers.after(renewalMs, () => void renew());
    const expiresAtMs = Math.round(ports.clock.wallMs()) + pinLifetimeMs;
    const name = pinNameOf({ clusterId, backupId, expiresAtMs });
    await withRetries(ports, () => putDocument(ports, name, {})).then(
      () => names.push(name),
      noteAs("The backup cannot be pinned, so its cluster may expire it during the restore"),
    );
  };
  try {
    await renew();
    await restore();
  } finally {
    timer?.cancel();
  }
  const deletions = names.map((name) => ports.store.delete(name, callOptionsFor()));
  await Promise.all(deletions).catch(noteAs("The backup stays pinned for a day"));
}
