import { type Image, pausedTopicsOf } from "@sordini/metadata";
import { pausedTopicsKey as key } from "@sordini/model";
import { jobsTopic } from "../../checkers/share/history.ts";
import type { ClusterClient } from "../cluster-client.ts";
import type { ObservedGroup } from "./observed-group.ts";

const submitMs = 1_000;
const pollMs = 100;

/**
 * Pauses the group for a while, and tells it when all running brokers have applied that. It pauses
 * only once, because a delayed resume could end a second pause unnoticed.
 */
export async function pauseOnce(
  client: ClusterClient,
  group: ObservedGroup,
  isRunning: () => boolean,
): Promise<void> {
  const { cluster, chance, process } = client;
  const resource = { type: "group", name: group.settings.groupId } as const;
  const isPausedIn = (image: Image) => pausedTopicsOf(image, resource.name).has(jobsTopic);
  const isPausedEverywhere = () =>
    isPausedIn(cluster.image) &&
    [...cluster.machines.values()].every(
      ({ broker }) => !broker || isPausedIn(broker.metadata.image),
    );
  const edit = (items: "append" | "subtract") => {
    const changes = [{ resource, key, value: jobsTopic, items }];
    return client.submit({ kind: "alterConfigs", changes, validateOnly: false }, submitMs);
  };
  await process.sleep(chance.between(0, 3_000));
  await edit("append");
  const endMs = cluster.nowMs + chance.between(500, 3_000);
  while (cluster.nowMs < endMs && group.isChurning) {
    if (group.pausedSinceMs === Infinity && isPausedEverywhere()) {
      group.pausedSinceMs = cluster.nowMs;
      cluster.counts.add("share groups paused");
    }
    await process.sleep(pollMs);
  }
  group.pausedSinceMs = Infinity;
  // A pause whose request has timed out can still be committed later.
  while (isRunning()) {
    if (isPausedIn(cluster.image)) await edit("subtract");
    await process.sleep(pollMs);
  }
}
