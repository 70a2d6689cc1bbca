import { errorName } from "@sordini/base";
import type {
  Endpoint,
  ReplicaPush,
  ReplicationHello,
  ReceiverEvents,
  ReceiverStream,
} from "@sordini/broker";
import {
  openStream,
  type ReplicaPushMessage,
  type RequestOf,
  replicationService,
} from "@sordini/rpc";
import { offsetOrNone, quantity } from "../translate/quantities.ts";
import type { Connections } from "./channels.ts";
import { watchStream } from "./stream-events.ts";

type ReplicateRequest = RequestOf<typeof replicationService.replicate>;

/** The follower's end of its stream to one leader broker. */
export function openReplication(
  { channels, dataPath }: Connections,
  target: Endpoint,
  { hello, events }: { readonly hello: ReplicationHello; readonly events: ReceiverEvents },
): ReceiverStream {
  const stream = openStream(channels.to(target), replicationService.replicate);
  const cancel = watchStream(stream, {
    dataPath,
    from: { path: replicationService.replicate.path, peer: `leader ${hello.leaderId}` },
    onMessage: ({ pushes }) => events.onPushes(pushes.map(toPush)),
    onClosed: (reason) => events.onClosed(reason),
  });
  stream.write({ hello: { ...hello, directoryIds: [...hello.directoryIds] } });
  return {
    send: ({ positions, detach, creditBytes }) => {
      const request: ReplicateRequest = {
        positions: positions.map(({ logStart, logEnd, durableEnd, cleaning, ...rest }) => ({
          ...rest,
          logStartOffset: logStart,
          logEndOffset: logEnd,
          durableEndOffset: durableEnd,
          probeId: rest.probeId ?? 0,
          cleanedEndOffset: cleaning.cleanedEnd,
          heldTombstoneEndOffset: cleaning.heldTombstoneEnd,
        })),
        detach: [...detach],
        creditBytes,
      };
      stream.write(request);
    },
    close: cancel,
  };
}

function toPush(push: ReplicaPushMessage): ReplicaPush {
  const { topicId, partition, leaderEpoch, attachId, highWatermark, baseOffset, runs } = push;
  const { diverging, errorCode, logStartOffset, producers } = push;
  const error = errorName(errorCode);
  if (error === "OFFSET_OUT_OF_RANGE") quantity(logStartOffset, "where to start anew");
  return {
    topicId,
    partition,
    leaderEpoch,
    attachId,
    error,
    highWatermark: offsetOrNone(highWatermark, "a high watermark"),
    logStart: offsetOrNone(logStartOffset, "a log start"),
    tombstoneBounds: {
      removalEnd: quantity(push.tombstoneRemovalEndOffset, "a tombstone removal end"),
      cleaningTarget: quantity(push.cleaningTargetOffset, "a cleaning target"),
    },
    diverging: diverging && {
      epoch: offsetOrNone(diverging.epoch, "an epoch"),
      end: quantity(diverging.endOffset, "the end of an epoch"),
    },
    baseOffset: offsetOrNone(baseOffset, "a base offset"),
    probeId: quantity(push.probeId, "a probe id"),
    producers: producers && {
      end: quantity(producers.endOffset, "the end of a snapshot"),
      epoch: offsetOrNone(producers.epoch, "the epoch of a snapshot"),
      content: producers.content,
    },
    runs,
  };
}
