import { isFailure } from "@sordini/base";
import { mapInSlices, operation } from "@sordini/broker/feature";
import { clusterResource, topicByName, topicResource } from "@sordini/metadata";
import type { StoredPartition } from "@sordini/model";
import type { CallRequest, CallResponse } from "@sordini/model/calls";
import type { RemoteLog } from "./upload/remote-log.ts";
import { visibleStatusOf } from "./object-store-status.ts";
import type { ObjectStorageCore } from "./core.ts";

/** Describes this broker's uploads, and the partitions of a topic that it leads. */
export const describeObjectStore = operation<
  CallRequest<"describeObjectStore"> & { readonly mayName?: (topic: string) => boolean },
  CallResponse<"describeObjectStore">,
  ObjectStorageCore
>({
  authorize: ({ topic }, permissions) =>
    permissions.check("describe", clusterResource) ??
    (topic === null ? null : permissions.check("describe", topicResource(topic))) ?? {
      request: { topic, mayName: (name) => permissions.allows("describe", topicResource(name)) },
    },
  cost: ({ topic }, { view }) => topicByName(view.image, topic ?? "")?.partitions.size ?? 1,
  async handle({ topic, mayName = () => true }, { core, pause }) {
    const status = visibleStatusOf(core, mayName);
    if (topic === null) return { status, partitions: [] };
    const state = core.view.topicState(topic);
    if (isFailure(state)) return state;
    const partitions = await mapInSlices(core.view.partitionsOf(state), pause, (ref) => {
      const log = core.remote?.logOf(ref);
      return log === undefined ? [] : [toStoredPartition(log)];
    });
    return { status, partitions: partitions.flat() };
  },
});

function toStoredPartition({ partition, leader, pointer }: RemoteLog): StoredPartition {
  return {
    partition: leader.ref.partition,
    tiered: pointer?.isTiered ?? false,
    localStartOffset: leader.localStart,
    localBytes: partition.log?.sizeBytes ?? 0,
    remoteStartOffset: pointer === undefined ? null : Math.min(pointer.logStart, pointer.end),
    remoteEndOffset: pointer?.end ?? null,
    remoteBytes: pointer?.bytes ?? 0,
  };
}
