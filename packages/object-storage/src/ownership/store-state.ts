import { isFailure } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker/feature";
import { brokersOf, isLive, type StoreState } from "@sordini/metadata";
import type { RemoteContext } from "../context.ts";
import { ObjectStoreError } from "../format/index.ts";

const conflictsMax = 10;
/**
 * A frozen controller uses up one `internalTimeoutMs` before its successor is asked, and an
 * overloaded one can take ten seconds for each round trip.
 */
export const controllerTimeoutMs = 6 * internalTimeoutMs;

/** Returns true on the live broker with the lowest id, which runs the cluster's periodic jobs. */
export function isFirstBroker({ image, nodeId }: RemoteContext["view"]): boolean {
  return brokersOf(image).find(isLive)?.brokerId === nodeId;
}

/**
 * Commits `change` until the metadata shows it, so applying it twice must change nothing more. It
 * does nothing if the cluster has no store. Rejects with an ObjectStoreError.
 */
export async function updateStoreState(
  context: RemoteContext,
  change: (state: StoreState) => StoreState,
): Promise<void> {
  for (let attempt = 0; attempt < conflictsMax; attempt++) {
    const { state } = context.view.image.remote;
    if (state === null) return;
    const next = change(state);
    const keys = Object.keys(state) as (keyof StoreState)[];
    if (keys.every((key) => next[key] === state[key])) return;
    await proposeStoreState(context, { ...next, revision: state.revision + 1 });
  }
  throw new ObjectStoreError("unavailable", "Other brokers keep changing the state of the store");
}

/** Resolves once the metadata has this revision, from this broker or from one that was first. */
export async function proposeStoreState(context: RemoteContext, state: StoreState): Promise<void> {
  const command = { kind: "setStoreState", ...context.sender(), state } as const;
  const reply = await context.client.submit(command, controllerTimeoutMs);
  if (isFailure(reply)) {
    const message = `Cannot record the state of the store in the metadata: ${reply.message}`;
    throw new ObjectStoreError("unavailable", message);
  }
  await awaitMetadata(context);
}

/** Waits for all metadata that was committed before the call. Rejects with an ObjectStoreError. */
export async function awaitMetadata({ sync }: RemoteContext): Promise<void> {
  if (await sync.barrier(controllerTimeoutMs)) return;
  throw new ObjectStoreError("unavailable", "This broker's metadata may be out of date");
}
