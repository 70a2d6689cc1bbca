import type { Millis, Uuid } from "@sordini/base";
import type { QuarantineEntry } from "@sordini/broker";
import type { ConnectionRegistry } from "@sordini/listeners/connection-registry";
import { quarantineKinds } from "@sordini/model";
import type { ServerConfig } from "@sordini/server-config";
import { sordiniVersion } from "@sordini/server-config/version";
import type { DiskSpace } from "@sordini/storage";
import { family, type Labels, labelsOf, type Lines } from "./text.ts";

/** The state that every node has, regardless of its roles. */
export interface NodeState {
  readonly config: Pick<ServerConfig, "nodeId" | "hostId" | "isBroker" | "isController">;
  readonly clusterId: Uuid;
  readonly disks: readonly { readonly directory: string; readonly space: DiskSpace | null }[];
  readonly quarantined: readonly QuarantineEntry[];
  /** The wall-clock time at which the certificate of each listener expires. */
  readonly certificates: ReadonlyMap<string, Millis>;
  readonly connections: Pick<ConnectionRegistry, "openConnections">;
  /** The number of failed logins by listener. */
  readonly failedLogins: ReadonlyMap<string, number>;
}

/** Writes the metrics that every node has. */
export function* nodeLines(node: NodeState): Lines {
  const { nodeId, hostId, isBroker, isController } = node.config;
  const roles = [isBroker ? ["broker"] : [], isController ? ["controller"] : []].flat().join(",");
  const info = labelsOf({
    node_id: nodeId,
    cluster_id: node.clusterId,
    host: hostId,
    roles,
    version: sordiniVersion(),
  });
  yield* family("sordini_node_info", [{ labels: info }], () => 1);

  const disks = node.disks.map(({ directory, space }) => ({
    labels: labelsOf({ directory }),
    space,
  }));
  yield* family("sordini_disk_free_bytes", disks, ({ space }) => space?.usableBytes ?? null);
  yield* family("sordini_disk_size_bytes", disks, ({ space }) => space?.totalBytes ?? null);

  const kinds = quarantineKinds.map((kind) => ({ labels: labelsOf({ kind }), kind }));
  yield* family("sordini_quarantined_bytes", kinds, ({ kind }) =>
    node.quarantined.reduce((sum, entry) => sum + (entry.kind === kind ? entry.sizeBytes : 0), 0),
  );

  const expiries = byListener(node.certificates);
  yield* family(
    "sordini_certificate_expiry_timestamp_seconds",
    expiries,
    (row) => row.value / 1000,
  );
  const failures = byListener(node.failedLogins);
  yield* family("sordini_authentication_failures_total", failures, ({ value }) => value);
  yield* connectionLines(node);
}

function* connectionLines({ connections }: NodeState): Lines {
  const counts = new Map<Labels<"listener" | "protocol">, number>();
  for (const { listener, protocol } of connections.openConnections()) {
    const labels = labelsOf({ listener, protocol });
    counts.set(labels, (counts.get(labels) ?? 0) + 1);
    yield;
  }
  const rows = Array.from(counts, ([labels, count]) => ({ labels, count }));
  yield* family("sordini_connections", rows, ({ count }) => count);
}

function byListener(values: ReadonlyMap<string, number>) {
  return Array.from(values, ([listener, value]) => ({ labels: labelsOf({ listener }), value }));
}
