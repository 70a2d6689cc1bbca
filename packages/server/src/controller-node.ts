import { type Failure, isFailure, type LogSink, type Rng, type Uuid } from "@sordini/base";
import type { Endpoint } from "@sordini/broker";
import {
  ContradictionError,
  Controller,
  defaultControllerConfig,
  DirectoryRaftFiles,
  type OpenedRaftStore,
  type RaftStoreOptions,
  openRaftStore,
} from "@sordini/controller";
import {
  controllerHandlers,
  quorumHandlers,
  GrpcRaftTransport,
  Health,
  nodeHandlers,
  raftHandlers,
} from "@sordini/grpc-listener";
import { NewerRecordError } from "@sordini/metadata";
import { defaultRaftOptions } from "@sordini/raft";
import {
  controllerService,
  quorumService,
  healthService,
  nodeService,
  raftService,
} from "@sordini/rpc";
import { adviceFor, FileError, KeyValueStoreError } from "@sordini/storage";
import { advertisedEndpoint } from "./config/controllers.ts";
import type { ServerConfig } from "./config/server-config.ts";
import type { ListenerContext } from "./connections/listener-context.ts";
import { LevelStorePlace } from "./level-store.ts";
import { NodeFiles } from "./files-node.ts";
import { connectionProbe } from "./ports/connection-probe.ts";
import {
  closeListeners,
  type OpenListener,
  openListeners,
  placesOf,
  warnOfOpenListeners,
} from "./listen.ts";
import { systemCrc32c } from "./ports/crc.ts";
import { systemClock, systemTimers } from "./ports/time.ts";
import { refuseHalfRecovered } from "./recovery/moves.ts";
import { ServerError } from "./server-error.ts";

export interface ControllerNodeOptions {
  readonly config: ServerConfig;
  readonly clusterId: Uuid;
  /** Folder of the Raft log. */
  readonly directory: string;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly listenerContext: ListenerContext;
  readonly onFailed: (reason: string) => void;
}

/** The controller role of this process: Raft store, transport, controller and its listeners. */
export class ControllerNode {
  readonly endpoints: readonly (Endpoint & { readonly name: string })[];
  readonly #controller: Controller;
  readonly #listeners: readonly OpenListener[];
  readonly #transport: GrpcRaftTransport;

  private constructor(parts: {
    readonly controller: Controller;
    readonly listeners: readonly OpenListener[];
    readonly transport: GrpcRaftTransport;
  }) {
    this.endpoints = placesOf(parts.listeners);
    this.#controller = parts.controller;
    this.#listeners = parts.listeners;
    this.#transport = parts.transport;
  }

  /** Opens the Raft log, listens, joins the quorum. Throws ServerError for what a user can mend. */
  static async start(options: ControllerNodeOptions): Promise<ControllerNode> {
    const { config, clusterId, log, listenerContext } = options;
    const opened = await openStore(options);
    const { directoryId } = opened.store;
    tellOfDamage(options, opened);
    const { nodeId } = config;
    const transport = new GrpcRaftTransport({
      clusterId,
      nodeId,
      directoryId,
      endpoint: advertisedEndpoint(config),
      onConnectionFailed: (address) => controller.connectionFailed(address),
      log,
    });
    const controller: Controller = createController(options, { opened, transport });
    const listeners = await openListeners(config.controllerListeners, {
      listenerContext,
      audienceOf: () => "peers",
    }).catch(async (error: unknown) => {
      await opened.store.close();
      transport.close();
      throw error;
    });
    warnOfOpenListeners(listeners, log);
    const health = new Health();
    for (const { server } of listeners) {
      server.add(
        controllerService,
        controllerHandlers(controller, { clusterId, log, timers: systemTimers }),
      );
      server.add(quorumService, quorumHandlers(controller));
      server.add(
        raftService,
        raftHandlers({
          clusterId,
          nodeId,
          receive: (from, message, advertised) => controller.receive(from, message, advertised),
          onPeerFound: ({ nodeId: peer }, supportedLevel) => {
            controller.peerFound(peer, supportedLevel);
            transport.peerFound(peer);
          },
          onPeerLost: (peer) => controller.peerLost(peer.nodeId, peer.directoryId),
          timers: systemTimers,
        }),
      );
      server.add(healthService, health.handlers());
      server.add(nodeService, nodeHandlers({ nodeId, clusterId, role: "controller" }));
    }
    startReading(controller, options.directory);
    health.setServing(true);
    return new ControllerNode({ controller, listeners, transport });
  }

  async stop(): Promise<void> {
    await this.#controller.stop();
    this.#transport.close();
    closeListeners(this.#listeners);
  }
}

/** What a newer version wrote is nothing for this one: ServerError says so. */
function startReading(controller: Controller, directory: string): void {
  try {
    controller.start();
  } catch (error) {
    if (!(error instanceof NewerRecordError)) throw error;
    throw new ServerError(`${directory}: ${error.message}`);
  }
}

function tellOfDamage({ log, config }: ControllerNodeOptions, opened: OpenedRaftStore): void {
  const { reason, quarantined } = opened;
  if (quarantined.length > 0)
    log.warn("what was damaged is kept", { where: quarantined.join(", ") });
  if (reason === null) return;
  log.warn("this controller cannot vote", { reason });
  const others = config.voters.filter(({ nodeId }) => nodeId !== config.nodeId).length;
  log.warn(
    others === 0
      ? "no other controller can repair it: `sordini quorum recover` brings it back"
      : "if most controllers say so, `sordini quorum recover` brings the quorum back",
  );
}

async function openStore(options: ControllerNodeOptions): Promise<OpenedRaftStore> {
  const { directory, rng, clusterId } = options;
  refuseHalfRecovered(directory);
  const opened = await openedOrRefused({
    location: new LevelStorePlace(`${directory}/log`),
    files: new DirectoryRaftFiles(new NodeFiles(), directory),
    crc32c: systemCrc32c,
    rng,
    clusterId,
  });
  if (isFailure(opened)) throw new ServerError(`${directory}: ${opened.message}: ${ownerAdvice}`);
  return opened;
}

const ownerAdvice =
  "set the cluster's id (sordini.cluster.id, CLUSTER_ID) to that of the folder, if what it holds " +
  "is wanted; else point log.dirs and metadata.log.dir at other folders";

async function openedOrRefused(options: RaftStoreOptions): Promise<OpenedRaftStore | Failure> {
  try {
    return await openRaftStore(options);
  } catch (error) {
    if (!(error instanceof KeyValueStoreError) && !(error instanceof FileError)) throw error;
    throw new ServerError(`the metadata log: ${error.message}${adviceFor(error)}`);
  }
}

/**
 * A full disk, a file of somebody else's or folders that came back from old copies are for a person
 * to mend. Anything else is for us, and thrown: a process whose invariants are broken ends at once,
 * and hands nothing over first.
 */
export function whyStopped(error: unknown): string {
  if (error instanceof ContradictionError) {
    const advice = "`sordini quorum recover` goes on from before it, or from another folder";
    return `${error.message}, as after folders came back from old copies: ${advice}`;
  }
  if (error instanceof NewerRecordError) return error.message;
  const isDisks = error instanceof KeyValueStoreError || error instanceof FileError;
  if (isDisks) return `${error.message}${adviceFor(error)}`;
  throw error;
}

function createController(
  { config, rng, log, onFailed }: ControllerNodeOptions,
  {
    opened,
    transport,
  }: { readonly opened: OpenedRaftStore; readonly transport: GrpcRaftTransport },
): Controller {
  const electionMs = config.number("controller.quorum.election.timeout.ms");
  return new Controller({
    nodeId: config.nodeId,
    endpoint: advertisedEndpoint(config),
    configuredVoters: config.voters,
    opened,
    transport,
    probe: connectionProbe,
    clock: systemClock,
    timers: systemTimers,
    rng,
    log,
    raft: {
      ...defaultRaftOptions,
      heartbeatMs: config.number("sordini.controller.heartbeat.interval.ms"),
      electionTimeoutMs: { min: electionMs, max: 2 * electionMs },
    },
    config: {
      ...defaultControllerConfig,
      sessionTimeoutMs: config.number("broker.session.timeout.ms"),
      heartbeatIntervalMs: config.number("broker.heartbeat.interval.ms"),
      disconnectGraceMs: config.number("sordini.broker.disconnect.grace.ms"),
      rebalanceLeaders: config.boolean("auto.leader.rebalance.enable"),
      rebalanceIntervalMs: config.number("leader.imbalance.check.interval.seconds") * 1000,
    },
    planDefaults: { staticConfigs: config.settings },
    onFailed: (error) => onFailed(`the controller stopped: ${whyStopped(error)}`),
  });
}
