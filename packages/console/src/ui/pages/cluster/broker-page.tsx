import { cli } from "@sordini/base/commands";
import type { BrokerDescription } from "@sordini/client";
import { SearchX } from "lucide-preact";
import { useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  Card,
  ChangeDialog,
  type Column,
  Columns,
  EmptyState,
  LinkButton,
  Notice,
  numberColumn,
  Page,
  Properties,
  QueryView,
  Table,
  textColumn,
  Unknown,
} from "../../components/index.ts";
import { link, type ViewProps } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { formatBytes, formatCount, formatNumber, unknownValue } from "../../text/format.ts";
import { BrokerConfigs } from "./broker-configs.tsx";
import {
  addressOf,
  type Broker,
  BrokerState,
  type Cluster,
  DiskUse,
  type LogDir,
  NoController,
} from "./broker-state.tsx";
import { PlanDialog } from "./plan-dialog.tsx";
import { StopCheck } from "./stop-check.tsx";

const breadcrumbs = [{ label: "Cluster", href: link("brokers") }];

export function BrokerPage({ nodeId }: ViewProps<"broker">) {
  const query = useQuery("cluster.describe", {}, { refreshMs: 2000 });
  const broker = query.data?.brokers.find((each) => String(each.nodeId) === nodeId);
  return (
    <Page
      title={`Broker ${nodeId}`}
      breadcrumbs={breadcrumbs}
      badges={broker && <BrokerState broker={broker} />}
      actions={broker && isSordini() && <Actions broker={broker} />}
    >
      <QueryView query={query}>
        {(cluster) =>
          broker ? (
            <Details broker={broker} cluster={cluster} />
          ) : (
            <Card>
              <EmptyState title="No broker with this id is registered" icon={SearchX} />
            </Card>
          )
        }
      </QueryView>
    </Page>
  );
}

function Details({ broker, cluster }: { broker: Broker; cluster: Cluster }) {
  const { nodeId } = broker;
  const isControllerKnown = cluster.controllerId !== null || isSordini();
  const isController = cluster.controllerId === nodeId ? "Yes" : "No";
  const properties = {
    Address: <span class="mono">{addressOf(broker)}</span>,
    Host: isSordini() ? (broker.hostId ?? unknownValue) : undefined,
    Rack: broker.rack ?? unknownValue,
    Replicas: formatNumber(broker.partitions),
    Leaders: formatNumber(broker.leaders),
    "Active controller": isControllerKnown ? isController : <Unknown />,
  };
  const links = isSordini() && (
    <>
      <LinkButton small href={link("events", { node: nodeId })}>
        Events
      </LinkButton>
      <LinkButton small href={link("connections", { broker: nodeId })}>
        Connections
      </LinkButton>
    </>
  );
  return (
    <>
      <NoController cluster={cluster} />
      {broker.fenced && (
        <Notice tone="warning">
          This broker is fenced, which means that it is down, starting or shutting down.
        </Notice>
      )}
      <Columns>
        <Card title="Details" actions={links}>
          <Properties items={properties} />
        </Card>
        <Card title="Restart check">
          <StopCheck nodeId={nodeId} isDown={!broker.isUp} />
        </Card>
      </Columns>
      <LogDirs nodeId={nodeId} />
      <BrokerConfigs nodeId={nodeId} />
    </>
  );
}

const logDirColumns: readonly Column<LogDir>[] = [
  textColumn("Path", ({ path }) => path),
  numberColumn("Replicas", ({ replicaCount }) => replicaCount, { optional: true }),
  numberColumn("Size", ({ sizeBytes }) => sizeBytes, { format: formatBytes, optional: true }),
  numberColumn("Free", ({ usableBytes }) => usableBytes, { format: formatBytes, optional: true }),
  { id: "disk", header: "Disk use", width: 150, cell: (logDir) => <DiskUse logDirs={[logDir]} /> },
];

function LogDirs({ nodeId }: { nodeId: number }) {
  const query = useQuery("cluster.disks", { nodeId }, { refreshMs: 10_000 });
  return (
    <Card title="Log directories" flush>
      <QueryView query={query}>
        {(brokers) => (
          <Table
            label="Log directories"
            rows={brokers.flatMap(({ logDirs }) => logDirs)}
            columns={logDirColumns}
            rowKey={({ path }) => path}
            urlPrefix="dirs-"
            empty={<EmptyState title="The broker reports no log directory" />}
          />
        )}
      </QueryView>
    </Card>
  );
}

function Actions({ broker: { nodeId, mode } }: { broker: BrokerDescription }) {
  // An open dialog keeps its action, even if another operator changes the mode in the meantime.
  const [dialog, setDialog] = useState<"start" | "end" | "drain" | null>(null);
  const close = () => setDialog(null);
  return (
    <>
      {mode === "active" && <Button onClick={() => setDialog("start")}>Start maintenance</Button>}
      {mode === "maintenance" && <Button onClick={() => setDialog("end")}>End maintenance</Button>}
      {mode === "draining" ? (
        <LinkButton href={link("moves")}>Show the drain</LinkButton>
      ) : (
        <Button onClick={() => setDialog("drain")}>Drain</Button>
      )}
      {dialog === "drain" && (
        <PlanDialog drain={nodeId} onDone={() => navigate(link("moves"))} onClose={close} />
      )}
      {(dialog === "start" || dialog === "end") && (
        <MaintenanceDialog nodeId={nodeId} isOn={dialog === "start"} onClose={close} />
      )}
    </>
  );
}

function MaintenanceDialog(props: { nodeId: number; isOn: boolean; onClose: () => void }) {
  const { nodeId, isOn, onClose } = props;
  const preview = useQuery("cluster.previewMaintenance", { nodeId, isOn });
  const action = isOn ? "Start maintenance" : "End maintenance";
  return (
    <ChangeDialog
      title={`${action} of broker ${nodeId}`}
      action={action}
      endpoint="cluster.setMaintenance"
      input={
        preview.data && preview.error === null ? { nodeId, isOn } : "This needs a preview first."
      }
      command={cli("broker maintenance", [nodeId], { off: !isOn })}
      success={({ leadersLeft }) => {
        if (!isOn) return `Broker ${nodeId} is active again.`;
        const left = formatCount(leadersLeft, "partition");
        return `Broker ${nodeId} is in maintenance, and leads ${left}.`;
      }}
      onClose={onClose}
    >
      <QueryView query={preview}>
        {({ leadersMoved, leadersLeft }) => (
          <>
            <p>
              The broker will {isOn ? "hand over" : "take back"} the leadership of{" "}
              {formatCount(leadersMoved, "partition")}.
              {isOn && " It keeps its data, and remains in maintenance across restarts."}
            </p>
            {isOn && leadersLeft > 0 && (
              <Notice tone="warning">
                It will keep leading {formatCount(leadersLeft, "partition")} that no other replica
                can take over now.
              </Notice>
            )}
          </>
        )}
      </QueryView>
    </ChangeDialog>
  );
}
