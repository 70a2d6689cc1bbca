// The server imports this module only if it has an HTTP listener.

import type { Uuid } from "@sordini/base";
import type { GroupReport, NodeQuarantine } from "@sordini/broker";
import type { Controller } from "@sordini/controller";
import type { ListenerContext } from "@sordini/listeners/listener-context";
import type { ListenerTls } from "@sordini/listeners/listener-tls";
import { History } from "@sordini/model/history";
import { NodeFiles } from "@sordini/node-ports/files";
import { systemClock, systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import type { NodeDirectories } from "@sordini/server-config/node-directories";
import { BrokerMetrics, type MeasuredBroker } from "./broker-metrics.ts";
import { controllerLines } from "./controller-lines.ts";
import { DiskSpaceReader } from "./disk-space.ts";
import { diskSpaceWaitMsMax } from "./limits.ts";
import { nodeLines, type NodeState } from "./node-lines.ts";
import { partitionLines } from "./partition-lines.ts";
import { processMetricsText } from "./process-metrics.ts";
import { Recorder } from "./recorder.ts";
import { inSlices, type Lines } from "./text.ts";

const systemTime = { clock: systemClock, timers: systemTimers };

export interface NodeMetricsOptions {
  readonly config: ServerConfig;
  readonly clusterId: Uuid;
  readonly directories: Pick<NodeDirectories, "first" | "metadata">;
  readonly listenerContext: ListenerContext;
  readonly quarantine: NodeQuarantine;
  readonly httpsTls: ListenerTls | null;
}

/** The metrics of one node. It is created before the node's roles, because they report to it. */
export class NodeMetrics {
  readonly recorder: Recorder;
  readonly #options: NodeMetricsOptions;
  readonly #disks: readonly DiskSpaceReader[];
  #controller: Controller | null = null;
  #broker: BrokerMetrics | null = null;

  constructor(options: NodeMetricsOptions) {
    const { config, directories } = options;
    const { first, metadata } = directories;
    const hasOwnDirectory = config.isController && config.metadataDirectory !== null;
    const ports = { files: new NodeFiles(), timers: systemTimers };
    const paths = new Set(hasOwnDirectory ? [first, metadata] : [first]);
    const hasConsole = config.boolean("sordini.http.console.enable");
    this.recorder = new Recorder(config.nodeId, hasConsole ? new History() : null);
    this.#options = options;
    this.#disks = Array.from(paths, (directory) => new DiskSpaceReader(directory, ports));
  }

  /** Adds the metrics of the roles, once they have started. */
  watch({ controller, broker }: { controller: Controller | null; broker: MeasuredBroker | null }) {
    const { nodeId } = this.#options.config;
    this.#controller = controller;
    if (broker === null) return;
    this.#broker = new BrokerMetrics({ nodeId, broker, recorder: this.recorder, ...systemTime });
  }

  async *node(): AsyncGenerator<string> {
    yield await processMetricsText(systemTimers);
    yield* inSlices(nodeLines(await this.#nodeState()), systemTime);
    const groups = await this.#broker?.reportGroups();
    yield* inSlices(this.#roleLines(groups), systemTime);
    if (this.#broker !== null) yield await this.recorder.histograms();
  }

  async *cluster(): AsyncGenerator<string> {
    const broker = this.#broker;
    if (broker === null) {
      yield "# Only brokers report the whole cluster, and this node is only a controller.\n";
      return;
    }
    yield* inSlices(broker.clusterLines(await broker.reportGroups()), systemTime);
  }

  /** Stops the calls to other brokers. */
  close(): void {
    this.#broker?.close();
  }

  *#roleLines(groups: GroupReport | undefined): Lines {
    const leaderless = this.#controller === null ? [] : yield* controllerLines(this.#controller);
    if (this.#broker === null || groups === undefined) yield* partitionLines(leaderless);
    else yield* this.#broker.nodeLines(groups, leaderless);
  }

  async #nodeState(): Promise<NodeState> {
    const { config, clusterId, listenerContext, httpsTls } = this.#options;
    const { tls, connections, logins } = listenerContext;
    const quarantined = this.#options.quarantine.entries(diskSpaceWaitMsMax);
    const disks = await Promise.all(
      this.#disks.map(async (disk) => ({ directory: disk.directory, space: await disk.read() })),
    );
    const certificates = new Map([
      ...tls.certificateExpiries(),
      ...(httpsTls?.certificateExpiries() ?? []),
    ]);
    return {
      config,
      clusterId,
      disks,
      quarantined: await quarantined,
      certificates,
      connections,
      failedLogins: logins.failures,
    };
  }
}
