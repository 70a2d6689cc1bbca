import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { isSordini } from "../../client/features.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  Notice,
  numberColumn,
  QueryView,
  Stat,
  Stats,
  Table,
  textColumn,
  Unknown,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { formatBytes, formatCount, formatNumber } from "../../text/format.ts";
import {
  addressOf,
  type Broker,
  BrokerState,
  type Cluster,
  DiskUse,
  type LogDir,
  NoController,
  usedFractionOf,
} from "./broker-state.tsx";
import { BrokerLink, ClusterLayout } from "./cluster-layout.tsx";
import { useVersionColumn } from "./version-column.ts";

type Row = Broker & { readonly logDirs: readonly LogDir[] };

const columns: readonly Column<Row>[] = [
  {
    id: "broker",
    header: "Broker",
    width: 104,
    cell: ({ nodeId }) => <BrokerLink nodeId={nodeId} />,
    sortBy: ({ nodeId }) => nodeId,
  },
  { id: "state", header: "State", cell: (broker) => <BrokerState broker={broker} /> },
  textColumn("Address", addressOf, { optional: true }),
  textColumn("Host", ({ hostId }) => hostId, { width: 130, optional: true, sordiniOnly: true }),
  textColumn("Rack", ({ rack }) => rack, { width: 110, optional: true }),
  numberColumn("Replicas", ({ partitions }) => partitions, { width: 88, optional: true }),
  numberColumn("Leaders", ({ leaders }) => leaders, { width: 88 }),
  numberColumn("Size", sizeOf, { format: formatBytes, optional: true }),
  {
    id: "disk",
    header: "Disk use",
    width: 150,
    optional: true,
    cell: ({ logDirs }) => <DiskUse logDirs={logDirs} />,
    sortBy: ({ logDirs }) => usedFractionOf(logDirs),
  },
];

export function BrokersPage() {
  const cluster = useQuery("cluster.describe", {}, { refreshMs: 2000 });
  const disks = useQuery("cluster.disks", {}, { refreshMs: 10_000 });
  const versionColumn = useVersionColumn<Row>();
  const [isElecting, setElecting] = useState(false);
  const withDisks = (broker: Broker): Row => ({
    ...broker,
    logDirs: disks.data?.find(({ nodeId }) => nodeId === broker.nodeId)?.logDirs ?? [],
  });
  const action = <Button onClick={() => setElecting(true)}>Elect preferred leaders</Button>;
  return (
    <ClusterLayout actions={action}>
      <QueryView query={cluster}>
        {(description) => (
          <>
            <Summary cluster={description} />
            <Card title="Brokers" description={`Cluster ${description.clusterId}`} flush>
              {disks.error && !disks.error.isDisconnected && (
                <Notice tone="neutral">Cannot read the disk use: {disks.error.message}</Notice>
              )}
              {disks.data && <Warnings sentences={disks.data.map(describeDiskError)} />}
              <Table
                label="Brokers"
                rows={description.brokers.map(withDisks)}
                columns={[...columns, versionColumn]}
                rowKey={({ nodeId }) => nodeId}
                defaultSort="broker"
                onRowClick={({ nodeId }) => navigate(link("broker", { nodeId }))}
                empty={<EmptyState title="No broker has registered yet" />}
              />
            </Card>
          </>
        )}
      </QueryView>
      {isElecting && <ElectLeadersDialog onClose={() => setElecting(false)} />}
    </ClusterLayout>
  );
}

function Summary({ cluster }: { cluster: Cluster }) {
  const { brokers, controllerId, offlinePartitions, metadataVersion } = cluster;
  const up = brokers.filter(({ isUp }) => isUp);
  const stranded = brokers
    .filter(({ isUnreachable }) => isUnreachable)
    .reduce((sum, { leaders }) => sum + leaders, 0);
  const noController = isSordini() ? "None" : <Unknown />;
  return (
    <>
      <NoController cluster={cluster} />
      <Stats>
        <Stat label="Brokers up" value={`${up.length} of ${brokers.length}`} />
        <Stat
          label="Active controller"
          value={controllerId === null ? noController : `Node ${controllerId}`}
        />
        <Stat
          label="Offline partitions"
          value={formatNumber(offlinePartitions + stranded)}
          detail={stranded > 0 && `Including ${formatNumber(stranded)} with an unreachable leader`}
        />
        <Stat label="Metadata version" value={metadataVersion} />
      </Stats>
    </>
  );
}

function ElectLeadersDialog({ onClose }: { onClose: () => void }) {
  return (
    <ChangeDialog
      title="Elect preferred leaders"
      action="Elect leaders"
      endpoint="cluster.electLeaders"
      input={{}}
      command={cli("cluster elect-leaders")}
      success={describeElection}
      onClose={onClose}
    >
      <p>
        Each partition's leadership returns to its first replica, if that replica is in sync.
        Clients follow the new leaders by themselves, and no record is lost.
      </p>
    </ChangeDialog>
  );
}

function describeElection(result: Output<"cluster.electLeaders">): string {
  const { electedCount, failedCount, firstError } = result;
  if (electedCount === 0) return "No election was needed.";
  const elected = `Elected ${formatCount(electedCount, "leader")}.`;
  if (firstError === null) return elected;
  return `${elected} ${formatCount(failedCount, "election")} failed: ${firstError}`;
}

function describeDiskError({ nodeId, error }: Output<"cluster.disks">[number]): string | null {
  return error && `The disk use of broker ${nodeId} is unknown: ${error}`;
}

function sizeOf({ logDirs }: Row): number | null {
  return logDirs.length === 0 ? null : logDirs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
