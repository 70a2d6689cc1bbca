import { type Failure, failure, quoted } from "@sordini/base";
import { partitionFields, type PeerCallRow, peerMethod, serving } from "@sordini/broker/feature";
import { partitionsOf, topicByName } from "@sordini/metadata";
import * as v from "valibot";
import { isUploadedTopic } from "../remote-storage.ts";
import type { BackupContext } from "./context.ts";
import { cutCalls } from "./cut-calls.ts";
import type { LocalCuts } from "./local-cuts.ts";

const reupload = peerMethod({
  name: "reupload",
  route: "stream",
  request: v.object(partitionFields),
  response: v.null(),
});

/** Makes the leaders of a topic replace its copies, which may have corrupt or missing objects. */
export async function requestReupload(
  { view, callPeer, limits }: BackupContext,
  name: string,
): Promise<Failure | null> {
  const topic = topicByName(view.image, name);
  if (topic === undefined || !isUploadedTopic(name)) {
    return failure("INVALID_REQUEST", `No uploaded topic is named ${quoted(name)}`);
  }
  const timeoutMs = limits.backupWaitMs;
  for (const { topicId, partition, leader: nodeId } of partitionsOf(topic)) {
    const failed =
      nodeId < 0
        ? failure("LEADER_NOT_AVAILABLE", "It has no leader")
        : await callPeer(reupload, { topicId, partition }, { nodeId, timeoutMs });
    if (failed === null) continue;
    return failure(
      "INVALID_REQUEST",
      `Cannot upload ${name}-${partition} again: ${failed.message}`,
    );
  }
  return null;
}

/** Returns the handlers of a backup's calls. `cuts` is undefined on a broker without a store. */
export function backupCalls(cuts: LocalCuts | undefined): PeerCallRow[] {
  if (cuts === undefined) {
    const handle = () => failure("INVALID_CONFIG", "Its leader has no sordini.object.store.url");
    return [...Object.values(cutCalls), reupload].map((method) => ({ method, handle }));
  }
  const { remote } = cuts.context;
  return [...cuts.calls(), serving(reupload, (partition) => remote.reupload(partition))];
}
