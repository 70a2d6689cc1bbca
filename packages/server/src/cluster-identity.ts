import { setTimeout } from "node:timers/promises";
import {
  PersistentProblemLogger,
  type LogSink,
  type NodeId,
  randomUuid,
  type Rng,
  type Uuid,
} from "@sordini/base";
import { nextIdentityStep } from "@sordini/controller";
import { type ChannelTo, describeCallFailure, identify, nodeHandlers } from "@sordini/peers";
import { nodeService } from "@sordini/peers/rpc";
import type { Voter } from "@sordini/configs";
import { closeListeners, openListeners } from "@sordini/listeners";
import type { ListenerContext } from "@sordini/listeners/listener-context";
import { systemClock } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import { ServerError } from "@sordini/server-config/server-error";
import { storedCluster } from "./stored-cluster.ts";

// Each poll opens new connections. The timeout starts short, so that a dead controller delays a
// start only briefly, and grows, so that a slow DNS lookup or TLS handshake cannot prevent it.
const timeoutMsMin = 500;
const timeoutMsMax = 8_000;
const retryPauseMs = 25;

interface ClusterIdOptions {
  readonly config: ServerConfig;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly listenerContext: ListenerContext;
  /** Cancels the wait for the controllers. */
  readonly stop: AbortSignal;
}

/**
 * Returns this node's cluster id, from the configuration or else from its data directories. A new
 * node adopts the controllers' id, or generates one if they are all new. Returns null if `stop`
 * aborts first. Throws ServerError or FileError.
 */
export async function findClusterId(options: ClusterIdOptions): Promise<Uuid | null> {
  const { config, log } = options;
  if (config.clusterId !== null) return config.clusterId;
  const stored = await storedCluster(config);
  if (stored !== null) return stored;
  const agreed = await negotiateClusterId(options);
  if (agreed !== null) log.info("Obtained the cluster id for this new node", { clusterId: agreed });
  return agreed;
}

/** Polls the other controllers, and responds to their polls, until the cluster id is decided. */
async function negotiateClusterId(options: ClusterIdOptions): Promise<Uuid | null> {
  const { config, rng, log, listenerContext, stop } = options;
  const { nodeId } = config;
  const voters = config.voters.map((voter) => voter.nodeId);
  const needed = voters.length > 1 ? config.controllerListeners : [];
  const listeners = await openListeners(needed, { listenerContext, audienceOf: () => "peers" });
  for (const { server } of listeners) {
    server.add(nodeService, nodeHandlers({ nodeId, clusterId: null, role: "controller" }));
  }
  const waiting = new PersistentProblemLogger({
    log,
    clock: systemClock,
    resolvedMessage: "Obtained the cluster id",
  });
  const { channelTo } = listenerContext.nodes;
  let timeoutMs = timeoutMsMin;
  try {
    while (!stop.aborted) {
      const startMs = systemClock.monotonicMs();
      const { responses, unreachable } = await pollControllers(config, channelTo, timeoutMs);
      const wasSlow = systemClock.monotonicMs() - startMs > timeoutMs / 2;
      if (wasSlow) timeoutMs = Math.min(2 * timeoutMs, timeoutMsMax);
      const step = nextIdentityStep({ nodeId, voters, responses });
      if (step.kind === "adopt") return step.clusterId;
      if (step.kind === "generate") return randomUuid(rng);
      if (step.kind === "conflict") throw new ServerError(`${step.reason}. ${setIdAdvice}`);
      const advice = unreachable.length === 0 ? setIdAdvice : startControllersAdvice;
      waiting.update({
        logMessage: "Waiting for the cluster id",
        fields: { reason: step.reason, unreachable, advice },
      });
      await setTimeout(retryPauseMs);
    }
    return null;
  } finally {
    closeListeners(listeners);
  }
}

const setIdAdvice = "Set sordini.cluster.id (CLUSTER_ID) to the same value on all nodes";
const startControllersAdvice =
  "Start the missing controllers, or set the same sordini.cluster.id (CLUSTER_ID) on all nodes";

interface PollResult {
  readonly responses: ReadonlyMap<NodeId, Uuid | null>;
  /** The id, address and error of each voter that did not respond with its node id. */
  readonly unreachable: readonly string[];
}

async function pollControllers(
  { nodeId, voters }: ServerConfig,
  channelTo: ChannelTo,
  timeoutMs: number,
): Promise<PollResult> {
  const others = voters.filter((voter) => voter.nodeId !== nodeId);
  const results = await Promise.allSettled(
    others.map((each) =>
      identify(each, timeoutMs, channelTo({ role: "controller", nodeId: each.nodeId })),
    ),
  );
  const responses = new Map<NodeId, Uuid | null>();
  const unreachable: string[] = [];
  for (const [index, result] of results.entries()) {
    const { nodeId: expectedId, host, port } = others[index] as Voter;
    if (result.status === "fulfilled" && result.value.nodeId === expectedId) {
      responses.set(expectedId, result.value.clusterId);
      continue;
    }
    const reason =
      result.status === "rejected"
        ? describeCallFailure(result.reason as Error)
        : `node ${result.value.nodeId} responded instead`;
    unreachable.push(`${expectedId} at ${host}:${port}: ${reason}`);
  }
  return { responses, unreachable };
}
