import { ListChecks } from "lucide-preact";
import { useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Age,
  actionsColumn,
  Badge,
  Card,
  type Column,
  Dialog,
  EmptyState,
  LinkButton,
  Notice,
  numberColumn,
  QueryView,
  Stat,
  Stats,
  Table,
  textColumn,
  TextWithCode,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { formatNumber } from "../../text/format.ts";
import { ClusterLayout } from "./cluster-layout.tsx";
import { StopCheck } from "./stop-check.tsx";
import { useVersionColumn } from "./version-column.ts";

type Quorum = Extract<Output<"cluster.quorum">, { kind: "described" }>;
type Leaderless = Extract<Output<"cluster.quorum">, { kind: "leaderless" }>;
type Replica = Quorum["voters"][number];

const states = {
  up: <Badge tone="success">Up</Badge>,
  lagging: <Badge tone="warning">Lagging</Badge>,
  down: <Badge tone="danger">Down</Badge>,
};

function ageColumn(header: string, field: "lastContactMs" | "lastCaughtUpMs"): Column<Replica> {
  const column = numberColumn<Replica>(header, (row) => row[field], { width: 130, optional: true });
  return { ...column, cell: (row) => <Age ms={row[field]} /> };
}

const progressColumns: readonly Column<Replica>[] = [
  textColumn("Endpoint", ({ endpoint }) => endpoint, { optional: true }),
  textColumn("Directory", ({ directoryId }) => directoryId, { width: 110, optional: true }),
  numberColumn("Log end", ({ logEndOffset }) => logEndOffset, { optional: true }),
  numberColumn("Lag", ({ lag }) => lag, { width: 72 }),
  ageColumn("Last contact", "lastContactMs"),
  ageColumn("Last caught up", "lastCaughtUpMs"),
];

export function QuorumPage() {
  const query = useQuery("cluster.quorum", {}, { refreshMs: 2000 });
  const action = isSordini() && (
    <LinkButton href={link("events", { type: "controller" })}>Elections</LinkButton>
  );
  return (
    <ClusterLayout actions={action}>
      <QueryView query={query}>
        {(quorum) =>
          quorum.kind === "leaderless" ? (
            <WithoutLeader {...quorum} />
          ) : (
            <>
              <Summary quorum={quorum} />
              <Replicas quorum={quorum} />
            </>
          )
        }
      </QueryView>
    </ClusterLayout>
  );
}

const contactColumns: readonly Column<NonNullable<Leaderless["voters"]>[number]>[] = [
  { id: "node", header: "Node", width: 88, cell: ({ nodeId }) => `Node ${nodeId}` },
  {
    id: "state",
    header: "State",
    cell: ({ responds }) =>
      responds ? <Badge>Responds</Badge> : <Badge tone="danger">Unreachable</Badge>,
  },
];

/** Only the leader knows the epoch and the lag, so this shows whom a surviving broker reaches. */
function WithoutLeader({ reason, voters }: Leaderless) {
  return (
    <>
      <Notice tone="danger">
        <TextWithCode text={reason} />
      </Notice>
      {voters !== null && (
        <Card title="Voters" description="Their lag is unknown until there is a leader." flush>
          <Table
            label="Voters"
            rows={voters}
            columns={contactColumns}
            rowKey={({ nodeId }) => nodeId}
            empty={null}
          />
        </Card>
      )}
    </>
  );
}

function Summary({ quorum }: { quorum: Quorum }) {
  const { leaderId, leaderEpoch, highWatermark, voters, problems } = quorum;
  const up = voters.filter(({ state }) => state !== "down");
  return (
    <>
      <Stats>
        <Stat label="Leader" value={`Node ${leaderId}`} />
        <Stat label="Epoch" value={formatNumber(leaderEpoch)} />
        <Stat label="High watermark" value={formatNumber(highWatermark)} />
        <Stat
          label="Voters up"
          value={`${up.length} of ${voters.length}`}
          detail={`A majority is ${Math.floor(voters.length / 2) + 1}`}
        />
      </Stats>
      {problems.map(({ problem, fix }) => (
        <Notice key={problem} tone="warning">
          The quorum is incomplete: {problem}. To fix that: <TextWithCode text={fix} />
        </Notice>
      ))}
    </>
  );
}

function Replicas({ quorum: { leaderId, voters, observers } }: { quorum: Quorum }) {
  const versionColumn = useVersionColumn<Replica>();
  const [checkedId, setCheckedId] = useState<number | null>(null);
  const columns: readonly Column<Replica>[] = [
    {
      id: "node",
      header: "Node",
      width: 88,
      cell: ({ nodeId }) => `Node ${nodeId}`,
      sortBy: ({ nodeId }) => nodeId,
    },
    {
      id: "state",
      header: "State",
      width: 100,
      cell: ({ nodeId, state }) =>
        nodeId === leaderId && state === "up" ? <Badge tone="info">Leader</Badge> : states[state],
    },
    ...progressColumns,
    versionColumn,
    actionsColumn<Replica>([
      {
        icon: ListChecks,
        label: ({ nodeId }) => `Restart check for node ${nodeId}`,
        onClick: ({ nodeId }) => setCheckedId(nodeId),
      },
    ]),
  ];
  const table = (label: string, rows: readonly Replica[]) => (
    <Table
      label={label}
      rows={rows}
      columns={columns}
      rowKey={({ nodeId, directoryId }) => `${nodeId} ${directoryId}`}
      defaultSort="node"
      empty={<EmptyState title={`No ${label.toLowerCase()}`} />}
    />
  );
  return (
    <>
      <Card title="Voters" description="Lag is measured in metadata log entries." flush>
        {table("Voters", voters)}
      </Card>
      <Card title="Observers" description="Observers copy the metadata log, but do not vote." flush>
        {table("Observers", observers)}
      </Card>
      {checkedId !== null && (
        <Dialog title={`Restart check for node ${checkedId}`} onClose={() => setCheckedId(null)}>
          <StopCheck
            nodeId={checkedId}
            isDown={[...voters, ...observers].some(
              ({ nodeId, state }) => nodeId === checkedId && state === "down",
            )}
          />
        </Dialog>
      )}
    </>
  );
}
