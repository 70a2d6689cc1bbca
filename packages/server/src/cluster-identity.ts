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
import { identify, nodeHandlers } from "@sordini/grpc-listener";
import { nodeService, toCallError } from "@sordini/rpc";
import type { Voter } from "@sordini/configs";
import type { ServerConfig } from "./config/server-config.ts";
import type { ListenerContext } from "./connections/listener-context.ts";
import { closeListeners, openListeners } from "./listen.ts";
import { systemClock } from "./ports/time.ts";
import { ServerError } from "./server-error.ts";
import { storedCluster } from "./stored-cluster.ts";

/** Wait for the answer of one controller, and between two rounds of questions. */
const answerMsMax = 500;
const roundPauseMs = 25;

interface Surroundings {
  readonly config: ServerConfig;
  readonly rng: Rng;
  readonly log: LogSink;
  readonly listenerContext: ListenerContext;
  /** Ends the wait. */
  readonly stop: AbortSignal;
}

/**
 * The cluster that this node belongs to: as the settings say, else as its folders do. A new node
 * takes over the controllers' or, where they are all new, draws one (docs/adr/0019). Null when
 * `stop` came first. Throws ServerError, and FileError for what the file system refuses.
 */
export async function findClusterId(surroundings: Surroundings): Promise<Uuid | null> {
  const { config, log } = surroundings;
  if (config.clusterId !== null) return config.clusterId;
  const stored = await storedCluster(config);
  if (stored !== null) return stored;
  const agreed = await agree(surroundings);
  if (agreed !== null) log.info("this node is new and has a cluster now", { clusterId: agreed });
  return agreed;
}

/** Asks the other controllers, and answers them, until one of them or this node knows. */
async function agree(surroundings: Surroundings): Promise<Uuid | null> {
  const { config, rng, log, listenerContext, stop } = surroundings;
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
    resolvedMessage: "has the cluster's id",
  });
  try {
    while (!stop.aborted) {
      const { answers, silent } = await askOthers(config);
      const step = nextIdentityStep({ nodeId, voters, responses: answers });
      if (step.kind === "adopt") return step.clusterId;
      if (step.kind === "generate") return randomUuid(rng);
      if (step.kind === "conflict") throw new ServerError(`${step.reason}: ${advice}`);
      const { reason } = step;
      const what = silent.length === 0 ? advice : `Start the missing controllers, or ${advice}`;
      waiting.update({
        logMessage: "waits for the cluster's id",
        fields: { reason, silent, advice: what },
      });
      await setTimeout(roundPauseMs);
    }
    return null;
  } finally {
    closeListeners(listeners);
  }
}

const advice = "set sordini.cluster.id (CLUSTER_ID) alike on all nodes to give them one";

interface Answers {
  readonly answers: ReadonlyMap<NodeId, Uuid | null>;
  /** Who did not answer as one of the voters, where it was looked for, and what came instead. */
  readonly silent: readonly string[];
}

async function askOthers({ nodeId, voters }: ServerConfig): Promise<Answers> {
  const others = voters.filter((voter) => voter.nodeId !== nodeId);
  const asked = await Promise.allSettled(others.map((voter) => identify(voter, answerMsMax)));
  const answers = new Map<NodeId, Uuid | null>();
  const silent: string[] = [];
  for (const [index, answer] of asked.entries()) {
    const { nodeId: wanted, host, port } = others[index] as Voter;
    if (answer.status === "fulfilled" && answer.value.nodeId === wanted) {
      answers.set(wanted, answer.value.clusterId);
      continue;
    }
    const why =
      answer.status === "rejected"
        ? toCallError(answer.reason as Error).message
        : `node ${answer.value.nodeId} is there`;
    silent.push(`${wanted} at ${host}:${port}: ${why}`);
  }
  return { answers, silent };
}
