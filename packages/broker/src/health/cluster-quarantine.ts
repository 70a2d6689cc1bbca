import { type Failure, isFailure, type Millis, type NodeId } from "@sordini/base";
import { type QuarantinedItem, quarantineKinds } from "@sordini/model";
import type { CallRequest, CallResponse } from "@sordini/model/calls";
import {
  controllerSilentMsMax,
  examplesMax,
  type QuarantineSample,
  type QuorumFacts,
} from "@sordini/model/health";
import { type ClusterNodes, roleOf, selectNodes } from "../controller/cluster-nodes.ts";
import type { HealthScope } from "../ports/health-source.ts";
import { quarantineListMsMax, slowRetryMs } from "../limits.ts";
import {
  deleteEntry,
  listEntries,
  type NodeQuarantine,
  type QuarantineEntry,
  type QuarantinePage,
} from "./node-quarantine.ts";

/** A disk that hangs delays a health check by this long. */
const healthWaitMs = 250;

export interface ClusterQuarantineOptions extends ClusterNodes {
  readonly quarantine: NodeQuarantine;
}

type MayName = HealthScope["mayName"];

/** Reaches the quarantines of all nodes, because clients cannot connect to every controller. */
export class ClusterQuarantine {
  readonly #options: ClusterQuarantineOptions;

  constructor(options: ClusterQuarantineOptions) {
    this.#options = options;
  }

  /** Lists these nodes or, if there are none, all. Returns INVALID_REQUEST for an unknown node. */
  async list(
    nodeIds: readonly NodeId[],
    mayName: MayName,
  ): Promise<CallResponse<"listQuarantine"> | Failure> {
    const selected = selectNodes(this.#options, nodeIds);
    if (isFailure<readonly NodeId[]>(selected)) return selected;
    const listings = selected.map(async (nodeId) => {
      const page = await this.#read(nodeId, quarantineListMsMax + slowRetryMs);
      if (isFailure<QuarantinePage>(page)) return { ...page, nodeId };
      const items = this.#visibleItems(page.entries, mayName);
      return {
        nodeId,
        items,
        omittedCount: page.omittedCount + page.entries.length - items.length,
      };
    });
    return Promise.all(listings);
  }

  /** Deletes one item. Returns INVALID_REQUEST if the node or the path is unknown. */
  async delete(
    { nodeId, path }: CallRequest<"deleteQuarantined">,
    timeoutMs: Millis,
  ): Promise<CallResponse<"deleteQuarantined"> | Failure> {
    const selected = selectNodes(this.#options, [nodeId]);
    if (isFailure<readonly NodeId[]>(selected)) return selected;
    const role = roleOf(this.#options, nodeId);
    return this.#options.callPeer(deleteEntry, { path }, { nodeId, role, timeoutMs });
  }

  /** Returns the health facts of this node. */
  async healthFacts({ mayName }: HealthScope): Promise<{ quarantined: QuarantineSample[] }> {
    const { quarantine, nodeId } = this.#options;
    const entries = await quarantine.entries(healthWaitMs);
    return { quarantined: this.#samples(entries, `broker ${nodeId}`, mayName) };
  }

  /** Returns the health facts of the running controllers that no broker's report covers. */
  async controllerSamples({ voters }: QuorumFacts): Promise<QuarantineSample[]> {
    const samples = voters.map(async ({ nodeId, lastContactMs }) => {
      const isDown = (lastContactMs ?? Infinity) > controllerSilentMsMax;
      if (isDown || this.#options.view.image.brokers.has(nodeId)) return [];
      const page = await this.#read(nodeId, slowRetryMs);
      if (isFailure<QuarantinePage>(page)) return [];
      return this.#samples(page.entries, `controller ${nodeId}`, () => false);
    });
    return (await Promise.all(samples)).flat();
  }

  #samples(
    entries: readonly QuarantineEntry[],
    node: string,
    mayName: MayName,
  ): QuarantineSample[] {
    return quarantineKinds.flatMap((kind) => {
      const reported = entries.filter((entry) => entry.kind === kind && entry.routine !== true);
      if (reported.length === 0) return [];
      const examples = this.#visibleItems(reported, mayName)
        .slice(0, examplesMax)
        .map(({ topic, partition, path }) => {
          return `${topic === null ? kind : `${topic}-${partition}`} in ${path} on ${node}`;
        });
      const sizeBytes = reported.reduce((sum, entry) => sum + entry.sizeBytes, 0);
      return { kind, count: reported.length, examples, sizeBytes };
    });
  }

  #visibleItems(entries: readonly QuarantineEntry[], mayName: MayName): QuarantinedItem[] {
    const { topics } = this.#options.view.image;
    return entries.flatMap(({ kind, path, sizeBytes, id, routine = false }) => {
      const topic = (id && topics.get(id.topicId)?.name) ?? null;
      if (topic !== null && !mayName(topic)) return [];
      const { topicId = null, partition = null } = id ?? {};
      return { kind, path, sizeBytes, topic, topicId, partition, routine };
    });
  }

  #read(nodeId: NodeId, timeoutMs: Millis): Promise<QuarantinePage | Failure> {
    const role = roleOf(this.#options, nodeId);
    return this.#options.callPeer(listEntries, {}, { nodeId, role, timeoutMs });
  }
}
