import { controllerCommandLimits } from "@sordini/broker";
import { errorCode, isFailure, type Millis } from "@sordini/base";
import type { SessionHandle, SessionSink } from "@sordini/controller";
import type {
  Command,
  CommandReply,
  QuorumChange,
  QuorumDescription,
  QuorumVoters,
  Redirect,
  Registration,
} from "@sordini/metadata";
import {
  type controllerService,
  type forwardedAdminService,
  type Handlers,
  type ReceivedRequestOf,
  type ServerStream,
} from "@sordini/rpc";
import { identifyPeer } from "../peer-identity.ts";
import { allocateProducerIds, alterPartition } from "../translate/leader-commands.ts";
import { refuse } from "../translate/refuse.ts";
import { awaitHello, type HelloTimers } from "./hello.ts";
import { commandHandlers, describeQuorumHandler, handle, quorumChangeHandlers } from "./admin.ts";

/** What this listener needs of a controller. */
export interface ControllerApi {
  submit(command: Command): Promise<CommandReply | Redirect>;
  openSession(registration: Registration, sink: SessionSink): SessionHandle;
  describeQuorum(): Promise<QuorumDescription | Redirect>;
  changeVoters(change: QuorumChange, timeoutMs: Millis): Promise<QuorumVoters | Redirect>;
}

type SessionStream = ServerStream<typeof controllerService.session>;
type SessionRequest = ReceivedRequestOf<typeof controllerService.session>;

export function controllerHandlers(
  controller: ControllerApi,
  timers: HelloTimers,
): Handlers<typeof controllerService> {
  const submit = (command: Command) => controller.submit(command);
  return {
    session: (stream) => serveSession({ controller, timers }, stream),
    alterPartition: handle(submit, alterPartition),
    allocateProducerIds: handle(submit, allocateProducerIds),
  };
}

/** The commands that brokers forward, answered by the controller itself. */
export function forwardedAdminHandlers(
  controller: ControllerApi,
): Handlers<typeof forwardedAdminService> {
  return {
    ...commandHandlers((command) => controller.submit(command), controllerCommandLimits()),
    describeQuorum: describeQuorumHandler(() => controller.describeQuorum()),
    ...quorumChangeHandlers((change, { timeoutMs }) => controller.changeVoters(change, timeoutMs)),
  };
}

function serveSession(
  { controller, timers }: { readonly controller: ControllerApi; readonly timers: HelloTimers },
  stream: SessionStream,
): void {
  let session: SessionHandle | null = null;
  const noLongerWait = awaitHello(stream, timers);

  stream.on("data", ({ registration, heartbeat }: SessionRequest) => {
    noLongerWait();
    if (registration !== null && session === null) {
      session = openSession(controller, toRegistration(registration), sinkOf(stream));
    } else if (heartbeat !== null && session !== null) {
      const { metadataOffset, wantsUnfenced, wantsShutdown, offlineDirectoryIds } = heartbeat;
      session.heartbeat({ metadataOffset, wantsUnfenced, wantsShutdown, offlineDirectoryIds });
    } else {
      refuse(stream, "a session is one registration and then heartbeats");
    }
  });
  stream.on("drain", () => session?.onDrain());
  stream.on("end", () => {
    closed();
    stream.end();
  });
  stream.on("error", closed);
  stream.on("cancelled", closed);

  function closed(): void {
    noLongerWait();
    session?.onClosed();
    session = null;
  }
}

function openSession(
  controller: ControllerApi,
  registration: Registration,
  sink: SessionSink,
): SessionHandle | null {
  const { clusterId, brokerId: nodeId, directoryIds } = registration;
  const claim = { clusterId, nodeId, directoryIds, toNodeId: null };
  const peer = identifyPeer(claim, { clusterId: null, nodeId: null });
  if (!isFailure(peer)) return controller.openSession(registration, sink);
  sink.rejected({ ...peer, controllerId: -1 });
  return null;
}

function toRegistration(message: NonNullable<SessionRequest["registration"]>): Registration {
  const { clusterId, brokerId, incarnationId, directoryIds, rack, wasCleanShutdown } = message;
  const { metadataOffset, previousBrokerEpoch, recordedBrokerEpoch, supportedLevel } = message;
  return {
    ...{ clusterId, brokerId, incarnationId, directoryIds, wasCleanShutdown },
    ...{ metadataOffset, previousBrokerEpoch, recordedBrokerEpoch, supportedLevel },
    rack: rack === "" ? null : rack,
    endpoints: message.endpoints.map(({ listener, host, port }) => ({ listener, host, port })),
  };
}

function sinkOf(stream: SessionStream): SessionSink {
  return {
    rejected: ({ error, message, controllerId, controllerEndpoint }) => {
      stream.write({
        rejected: {
          errorCode: errorCode(error),
          errorMessage: message,
          controllerId,
          controllerHost: controllerEndpoint?.host ?? "",
          controllerPort: controllerEndpoint?.port ?? 0,
        },
      });
      stream.end();
    },
    accepted: (accepted) => void stream.write({ accepted }),
    heartbeatReply: ({ voters = [], ...reply }) => {
      stream.write({ heartbeatReply: { ...reply, voters: [...voters] } });
    },
    snapshot: (snapshot) => stream.write({ snapshot }),
    entries: (entries, highWatermark) =>
      stream.write({ entries: { entries: [...entries], highWatermark } }),
  };
}
