import type { BrokerDescription } from "@sordini/client";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import { Badge, Notice, ProgressBar, type Tone } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatPercent, unknownValue } from "../../text/format.ts";

export type Cluster = Output<"cluster.describe">;
export type Broker = Cluster["brokers"][number];
export type LogDir = Output<"cluster.disks">[number]["logDirs"][number];

/** A health check also warns above this fraction. */
const diskUsedFractionMax = 0.9;

export function BrokerState({ broker }: { broker: Broker }) {
  const { fenced, isUnreachable, isUp, mode, partitions } = broker;
  return (
    <span class="cluster-inline">
      {fenced && <Badge tone="danger">Fenced</Badge>}
      {isUnreachable && <Badge tone="danger">Unreachable</Badge>}
      {isUp && mode === "active" && <Badge tone="success">Active</Badge>}
      {mode === "maintenance" && <Badge tone="warning">Maintenance</Badge>}
      {mode === "draining" && partitions > 0 && <Badge tone="warning">Draining</Badge>}
      {mode === "draining" && partitions === 0 && <Badge>Drained</Badge>}
    </span>
  );
}

/** On Kafka, whose quorum the layout cannot watch, a missing permission looks like its loss. */
export function NoController({ cluster }: { cluster: Cluster }) {
  if (cluster.controllerId !== null || isSordini()) return null;
  return (
    <Notice tone="warning">
      The active controller is unknown. The <a href={link("quorum")}>quorum</a> is down, or you may
      not describe it. The console has contacted each broker to find out whether it is up.
    </Notice>
  );
}

/** Shows how full the fullest of the disks is. */
export function DiskUse({ logDirs }: { logDirs: readonly LogDir[] }) {
  if (logDirs.some(({ online }) => !online)) return <Badge tone="danger">Offline</Badge>;
  const fraction = usedFractionOf(logDirs);
  const tone = fraction !== null && fraction > diskUsedFractionMax ? "danger" : "info";
  return <Meter label="Disk use" fraction={fraction} tone={tone} />;
}

export function usedFractionOf(logDirs: readonly LogDir[]): number | null {
  const known = logDirs.flatMap(({ usedFraction }) => usedFraction ?? []);
  return known.length === 0 ? null : Math.max(...known);
}

/** A bar with its percentage. A fraction of null is unknown. */
export function Meter(props: { label: string; fraction: number | null; tone?: Tone }) {
  const { fraction } = props;
  if (fraction === null) return <>{unknownValue}</>;
  return (
    <div class="cluster-meter">
      <ProgressBar {...props} fraction={fraction} />
      {formatPercent(fraction)}
    </div>
  );
}

export function addressOf({ host, port }: BrokerDescription): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}
