import { errorCode, type Failure, isFailure } from "@sordini/base";
import type {
  Broker,
  SenderEvents,
  ReplicaPosition,
  ReplicaPush,
  ReplicationHello,
} from "@sordini/broker";
import {
  type ReceivedRequestOf,
  type ReplicaPushMessage,
  type replicationService,
  type ServerStream,
  endWithFailure,
  type Handlers,
} from "@sordini/rpc";
import { identifyPeer } from "../peer-identity.ts";
import { offsetOrNone, quantity } from "../translate/quantities.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";

// The leader's side of one follower's stream: the first message says who follows, the rest are
// positions and credit up, pushes down.

type ReplicateStream = ServerStream<typeof replicationService.replicate>;
type ReplicateRequest = ReceivedRequestOf<typeof replicationService.replicate>;

export function replicationHandlers(
  broker: Leader,
  timers: HelloTimers,
): Handlers<typeof replicationService> {
  return { replicate: (stream) => serveReplicate({ broker, timers }, stream) };
}

type Leader = Pick<Broker, "acceptReplication">;

function serveReplicate(
  { broker, timers }: { readonly broker: Leader; readonly timers: HelloTimers },
  stream: ReplicateStream,
): void {
  let sender: SenderEvents | null = null;
  const noLongerWait = awaitHello(stream, timers);

  stream.on("data", (request) => {
    noLongerWait();
    sender ??= open(request);
    sender?.onUpdate({
      positions: request.positions.map(toPosition),
      detach: request.detach,
      creditBytes: quantity(request.creditBytes, "bytes of credit"),
    });
  });
  stream.on("drain", () => sender?.onDrain());
  stream.on("end", () => {
    closed();
    stream.end();
  });
  stream.on("error", closed);
  stream.on("cancelled", closed);

  function open({ hello }: ReplicateRequest): SenderEvents | null {
    if (hello === null) {
      refuse({ error: "INVALID_REQUEST", message: "the first message must carry a hello" });
      return null;
    }
    const { followerId, leaderId, clusterId, brokerEpoch, directoryIds } = hello;
    const claim = { clusterId, nodeId: followerId, directoryIds, toNodeId: leaderId };
    const peer = identifyPeer(claim, { clusterId: null, nodeId: null });
    if (isFailure(peer)) {
      refuse(peer);
      return null;
    }
    const named: ReplicationHello = { clusterId, followerId, brokerEpoch, leaderId, directoryIds };
    const accepted = broker.acceptReplication(named, {
      push: (pushes) => stream.write({ pushes: pushes.map(toMessage) }),
      close: refuse,
    });
    if (!isFailure(accepted)) return accepted;
    refuse(accepted);
    return null;
  }

  function refuse(failure: Failure): void {
    const { error, message } = failure;
    endWithFailure(stream, { errorCode: errorCode(error), message, controllerId: -1 });
  }

  function closed(): void {
    noLongerWait();
    sender?.onClosed();
    sender = null;
  }
}

function toPosition(position: ReplicateRequest["positions"][number]): ReplicaPosition {
  const { topicId, partition, leaderEpoch, attachId, lastEpoch } = position;
  const logStart = quantity(position.logStartOffset, "a log start");
  const logEnd = quantity(position.logEndOffset, "a log end");
  const durableEnd = quantity(position.durableEndOffset, "a durable end");
  offsetOrNone(lastEpoch, "the epoch of a last record");
  const cleaning = {
    cleanedEnd: quantity(position.cleanedEndOffset, "a cleaned end"),
    heldTombstoneEnd: quantity(position.heldTombstoneEndOffset, "the end of held tombstones"),
  };
  return {
    topicId,
    partition,
    leaderEpoch,
    attachId,
    logStart,
    logEnd,
    durableEnd,
    lastEpoch,
    probeId: quantity(position.probeId, "a probe id"),
    cleaning,
  };
}

function toMessage(push: ReplicaPush): ReplicaPushMessage {
  const { diverging, error, logStart, topicId, partition, leaderEpoch, attachId } = push;
  const { producers } = push;
  return {
    topicId,
    partition,
    leaderEpoch,
    attachId,
    errorCode: errorCode(error),
    highWatermark: push.highWatermark,
    logStartOffset: logStart,
    tombstoneRemovalEndOffset: push.tombstoneBounds.removalEnd,
    cleaningTargetOffset: push.tombstoneBounds.cleaningTarget,
    diverging: diverging === null ? null : { epoch: diverging.epoch, endOffset: diverging.end },
    baseOffset: push.baseOffset,
    producers: producers && { ...producers, endOffset: producers.end },
    probeId: push.probeId ?? 0,
    runs: push.runs,
  };
}
