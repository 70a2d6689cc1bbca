import { Unplug } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Age,
  Badge,
  Card,
  type Column,
  EmptyState,
  numberColumn,
  QueryView,
  SelectField,
  Table,
  textColumn,
} from "../../components/index.ts";
import { useUrlState } from "../../routing/location.ts";
import { formatCount, unknownValue } from "../../text/format.ts";
import { ClusterLayout } from "./cluster-layout.tsx";
import { nodeOptions, parseNodeId } from "./node-filter.ts";

type Brokers = Output<"cluster.connections">;
type Connection = Brokers[number]["connections"][number];

const views = [
  { value: "clients", label: "Clients", selects: (each: Connection) => each.open && !isOwn(each) },
  { value: "open", label: "Clients, nodes and console", selects: ({ open }: Connection) => open },
  { value: "throttled", label: "Throttled", selects: (each: Connection) => !!each.throttledBy },
  {
    value: "plaintext",
    label: "Plaintext in the last day",
    selects: ({ encrypted }: Connection) => !encrypted,
  },
];

const columns: readonly Column<Connection>[] = [
  textColumn("Client", ({ clientId }) => clientId),
  textColumn("Principal", ({ principal }) => principal),
  textColumn("Address", ({ address }) => address, { width: 140, optional: true }),
  numberColumn("Broker", ({ nodeId }) => nodeId, { width: 72 }),
  textColumn("Listener", ({ listener }) => listener, { width: 124, optional: true }),
  textColumn("Protocol", protocolOf, { width: 100, optional: true }),
  {
    id: "throttle",
    header: "Throttled by",
    width: 156,
    optional: true,
    cell: ({ throttledBy }) =>
      throttledBy === null ? unknownValue : <Badge tone="warning">{throttledBy}</Badge>,
    sortBy: ({ throttledBy }) => throttledBy,
  },
  {
    ...numberColumn<Connection>("Last used", ({ idleMs }) => idleMs, { width: 116 }),
    optional: true,
    cell: ({ open, idleMs }) => (
      <>
        <Age ms={idleMs} />
        {!open && " (closed)"}
      </>
    ),
  },
];

export function ConnectionsPage() {
  const query = useQuery("cluster.connections", {}, { refreshMs: 3000 });
  return (
    <ClusterLayout>
      <Card flush>
        <QueryView query={query}>{(brokers) => <Connections brokers={brokers} />}</QueryView>
      </Card>
    </ClusterLayout>
  );
}

function Connections({ brokers }: { brokers: Brokers }) {
  const [view, setView] = useUrlState("show", "clients");
  const [broker, setBroker] = useUrlState("broker");
  const selectedId = parseNodeId(broker);
  const selected = brokers.filter(
    ({ nodeId }) => selectedId === undefined || nodeId === selectedId,
  );
  const selects = views.find(({ value }) => value === view)?.selects ?? (() => true);
  const toolbar = (
    <>
      <SelectField label="Show" hideLabel options={views} value={view} onChange={setView} />
      <SelectField
        label="Broker"
        hideLabel
        options={nodeOptions("Broker", brokers, broker)}
        value={broker}
        onChange={setBroker}
      />
    </>
  );
  return (
    <Table
      label="Connections"
      rows={selected.flatMap(({ connections }) => connections.filter(selects))}
      columns={columns}
      rowKey={(each) => `${each.nodeId} ${each.open} ${searchTextOf(each)}`}
      defaultSort="client"
      filterBy={searchTextOf}
      toolbar={toolbar}
      empty={<EmptyState title="There are no such connections" icon={Unplug} />}
      incomplete={selected.flatMap(warningsOf)}
    />
  );
}

/** Only nodes speak gRPC. The listener decides, because a client can choose any client id. */
function isOwn({ protocol, listener, clientId }: Connection): boolean {
  return protocol === "grpc" || (listener === "HTTP" && clientId === "sordini-console");
}

function warningsOf({ nodeId, error, omittedCount }: Brokers[number]): string[] {
  if (error !== null) return [`Cannot list the connections of broker ${nodeId}. ${error}`];
  if (omittedCount === 0) return [];
  return [`Broker ${nodeId} has ${formatCount(omittedCount, "more connection")} than it can list.`];
}

function protocolOf({ protocol, encrypted }: Connection): string {
  return `${protocol === "kafka" ? "Kafka" : "gRPC"}${encrypted ? ", TLS" : ""}`;
}

function searchTextOf(connection: Connection): string {
  const { clientId, principal, address, listener } = connection;
  return [clientId, principal, address, listener, protocolOf(connection)].join(" ");
}
