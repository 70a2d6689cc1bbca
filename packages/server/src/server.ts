import { resolve } from "node:path";
import type { Uuid } from "@sordini/base";
import type { Endpoint } from "@sordini/broker";
import {
  adviceFor,
  FileError,
  findKafkaLogs,
  kafkaLogsMessage,
  checkLogDirectory,
} from "@sordini/storage";
import { BrokerNode } from "./broker-node.ts";
import { findClusterId } from "./cluster-identity.ts";
import type { ServerConfig } from "./config/server-config.ts";
import { createListenerContext } from "./connections/listener-context.ts";
import { ControllerNode } from "./controller-node.ts";
import { discoverControllers } from "./discover-controllers.ts";
import { NodeFiles } from "./files-node.ts";
import { lockNodeFolders, type NodeFolders } from "./node-folders.ts";
import type { ServerLog } from "./ports/log.ts";
import { systemRng } from "./ports/random.ts";
import { spareDescriptors } from "./ports/spare-descriptors.ts";
import { ServerError } from "./server-error.ts";

export interface RunningServer {
  readonly nodeId: number;
  readonly clusterId: Uuid;
  /** Where the listeners really are: port 0 was replaced by the kernel's choice. */
  readonly endpoints: readonly (Endpoint & { readonly name: string })[];
  /** Resolves once the server does its work: the broker is unfenced, the controller listens. */
  readonly ready: Promise<void>;
  /** Resolves to the reason when the server can no longer go on safely. Never rejects. */
  readonly failed: Promise<string>;
  /** Resolves to the reason when the server should be stopped and started anew. Never rejects. */
  readonly wantsRestart: Promise<string>;
  /** Controlled shutdown. */
  stop(): Promise<void>;
}

/**
 * Starts the roles that the settings name, in this process. Null when `stop` ended the wait for the
 * other nodes of a new cluster. Throws ServerError when a port is in use or a folder is locked,
 * damaged or another cluster's.
 */
export async function startServer(
  config: ServerConfig,
  { log, stop }: { readonly log: ServerLog; readonly stop: AbortSignal },
): Promise<RunningServer | null> {
  const folders = await withoutStack(() => takeFolders(config));
  try {
    const voters =
      config.voters.length > 0
        ? config.voters
        : await withoutStack(() => discoverControllers(config, { log, stop }));
    const server = voters && (await startIn(folders, { ...config, voters }, { log, stop }));
    if (server === null) await folders.release();
    return server;
  } catch (error) {
    await folders.release();
    throw error;
  }
}

async function startIn(
  folders: NodeFolders,
  config: ServerConfig,
  { log, stop }: { readonly log: ServerLog; readonly stop: AbortSignal },
): Promise<RunningServer | null> {
  const { promise: failed, resolve: onFailed } = Promise.withResolvers<string>();
  const { promise: wantsRestart, resolve: onWantsRestart } = Promise.withResolvers<string>();
  spareDescriptors.fill();
  const rng = systemRng();
  const listenerContext = createListenerContext(config, log);
  const clusterId = await withoutStack(() =>
    findClusterId({ config, rng, log, listenerContext, stop }),
  );
  if (clusterId === null) return null;
  if (config.isBroker) await refuseLogs(config, clusterId);
  const shared = { config, clusterId, rng, log, listenerContext, onFailed };
  const controller = config.isController
    ? await ControllerNode.start({ ...shared, directory: folders.metadata })
    : null;
  let broker: BrokerNode | null = null;
  try {
    broker = config.isBroker
      ? await BrokerNode.start({ ...shared, lock: folders.logLock, onWantsRestart })
      : null;
  } catch (error) {
    await controller?.stop();
    throw error;
  }
  return {
    nodeId: config.nodeId,
    clusterId,
    endpoints: [...(broker?.endpoints ?? []), ...(controller?.endpoints ?? [])],
    ready: broker?.ready ?? Promise.resolve(),
    failed,
    wantsRestart,
    stop: async () => {
      try {
        await broker?.stop({ controlled: config.boolean("controlled.shutdown.enable") });
      } finally {
        await stopped(controller, folders);
      }
    },
  };
}

/** Whatever befell the broker: nobody gets the folders while the controller still writes there. */
async function stopped(controller: ControllerNode | null, folders: NodeFolders): Promise<void> {
  try {
    await controller?.stop();
  } finally {
    await folders.release();
  }
}

/** Whose folders these are must be known before anything is written, and nobody may be at it. */
async function takeFolders(config: ServerConfig): Promise<NodeFolders> {
  for (const directory of [config.logDirectory, config.metadataDirectory]) {
    if (directory === null) continue;
    const kafkas = await findKafkaLogs(new NodeFiles(), resolve(directory));
    if (kafkas !== null) throw new ServerError(kafkaLogsMessage(resolve(directory), kafkas));
  }
  return lockNodeFolders(config);
}

/** Before the controller takes part in anything: of what it does nothing can be taken back. */
async function refuseLogs({ logDirectory, nodeId }: ServerConfig, clusterId: Uuid): Promise<void> {
  const directory = resolve(logDirectory);
  const refused = await checkLogDirectory({
    files: new NodeFiles(),
    directory,
    clusterId,
    nodeId,
  });
  if (refused !== null) throw new ServerError(refused.message);
}

/** What the file system refuses is for a person to mend. */
async function withoutStack<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new ServerError(`${error.message}${adviceFor(error)}`);
  }
}
