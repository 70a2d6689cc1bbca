import { cli } from "@sordini/base/commands";
import type { BrokerDescription, MoveWait, PartitionMove } from "@sordini/client";
import { ArrowLeftRight, X } from "lucide-preact";
import { useState } from "preact/hooks";
import { isSordini } from "../../client/features.ts";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  actionsColumn,
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  Notice,
  numberColumn,
  QueryView,
  SelectField,
  Table,
  textColumn,
  type TopicTarget,
  useTarget,
} from "../../components/index.ts";
import {
  formatByteRate,
  formatBytes,
  formatCount,
  formatDuration,
  partitionName,
} from "../../text/format.ts";
import { Meter } from "./broker-state.tsx";
import { ClusterLayout, PartitionLink } from "./cluster-layout.tsx";
import { PlanDialog, replicasColumn } from "./plan-dialog.tsx";
import { copiedFraction, WorkCard } from "./work-card.tsx";

type Moves = Output<"moves.list">;

const waitLabels: Readonly<Record<MoveWait["reason"], string>> = {
  throttle: "Throttled",
  queued: "Queued",
  throttleBelowInflow: "Throttle too low",
  brokerDown: "Broker down",
  notConnected: "Not connected",
  diskFull: "Disk full",
  directoryOffline: "Disk offline",
  inSyncReplicas: "Too few in sync",
  noLeader: "No leader",
  leaderUnreachable: "Leader unreachable",
};

const columns: readonly Column<PartitionMove>[] = [
  {
    ...textColumn<PartitionMove>("Partition", partitionName),
    cell: ({ topic, partition }) => <PartitionLink topic={topic} partition={partition} />,
  },
  { ...replicasColumn, optional: true },
  {
    id: "copied",
    header: "Copied",
    width: 124,
    cell: (move) => <Meter label="Copied" fraction={copiedFraction(move)} />,
    sortBy: copiedFraction,
  },
  numberColumn("Left", ({ bytesLeft }) => bytesLeft, { format: formatBytes, optional: true }),
  numberColumn("Rate", (move) => move.bytesPerSecond, { format: formatByteRate, optional: true }),
  numberColumn("Time left", (move) => move.timeLeftMs, { format: formatDuration, optional: true }),
  textColumn("Waiting", describeWaits, { width: 140, optional: true }),
];

export function MovesPage() {
  const query = useQuery("moves.list", {}, { refreshMs: 2000 });
  const [dialog, setDialog] = useState<"balance" | "drain" | null>(null);
  const close = () => setDialog(null);
  const { data } = query;
  const drainable = data?.brokers.filter(({ mode }) => mode !== "draining") ?? [];
  const actions = data && isSordini() && (
    <>
      <Button disabled={drainable.length === 0} onClick={() => setDialog("drain")}>
        Drain a broker
      </Button>
      <Button variant="primary" disabled={data.isBalancing} onClick={() => setDialog("balance")}>
        Balance
      </Button>
    </>
  );
  return (
    <ClusterLayout actions={actions}>
      <QueryView query={query}>
        {(moves) => (
          <>
            <RunningWork {...moves} />
            <RunningMoves {...moves} />
          </>
        )}
      </QueryView>
      {dialog === "balance" && <PlanDialog drain={null} onClose={close} />}
      {dialog === "drain" && <DrainDialog brokers={drainable} onClose={close} />}
    </ClusterLayout>
  );
}

function DrainDialog(props: { brokers: readonly BrokerDescription[]; onClose: () => void }) {
  const options = props.brokers.map(({ nodeId, fenced }) => ({
    value: `${nodeId}`,
    label: fenced ? `Broker ${nodeId} (fenced)` : `Broker ${nodeId}`,
  }));
  const [broker, setBroker] = useState(options.at(-1)?.value ?? "");
  return (
    <PlanDialog drain={Number(broker)} onClose={props.onClose}>
      <SelectField label="Broker to drain" options={options} value={broker} onChange={setBroker} />
    </PlanDialog>
  );
}

/** Shows a card for the balancing run and for each drain. */
function RunningWork({ isBalancing, brokers }: Moves) {
  const [stopping, setStopping] = useState<{ drain: number | null } | null>(null);
  return (
    <>
      {isBalancing && <WorkCard drain={null} onStop={() => setStopping({ drain: null })} />}
      {brokers
        .filter(({ mode }) => mode === "draining")
        .map(({ nodeId, partitions }) => (
          <WorkCard
            key={nodeId}
            drain={nodeId}
            isDrained={partitions === 0}
            onStop={() => setStopping({ drain: nodeId })}
          />
        ))}
      {stopping && <StopDialog drain={stopping.drain} onClose={() => setStopping(null)} />}
    </>
  );
}

function StopDialog({ drain, onClose }: { drain: number | null; onClose: () => void }) {
  const isDrain = drain !== null;
  return (
    <ChangeDialog
      title={isDrain ? `Stop the drain of broker ${drain}` : "Stop balancing"}
      action={isDrain ? "Stop drain" : "Stop balancing"}
      endpoint="moves.stop"
      input={{ drain }}
      command={
        isDrain
          ? cli("broker drain", [drain], { cancel: true })
          : cli("cluster balance", [], { cancel: true })
      }
      success={(balancing) => {
        if (balancing === null) return `Broker ${drain} accepts replicas again.`;
        return balancing.wasRunning ? "Stopped balancing." : "Balancing had already ended.";
      }}
      onClose={onClose}
    >
      <p>
        The controller starts no further moves. Those that have started continue, unless you cancel
        them.{isDrain && " Replicas return to the broker only when you balance the cluster."}
      </p>
    </ChangeDialog>
  );
}

function RunningMoves(props: Moves) {
  const { moves } = props;
  const target = useTarget(moves.map(({ topic }) => topic));
  const [cancelling, setCancelling] = useState<PartitionMove | "all" | null>(null);
  const rowActions = actionsColumn<PartitionMove>([
    {
      icon: X,
      label: (move) => `Cancel the move of ${partitionName(move)}`,
      onClick: setCancelling,
    },
  ]);
  const action = moves.length > 0 && (
    <Button small onClick={() => setCancelling("all")}>
      Cancel all
    </Button>
  );
  return (
    <Card title="Running moves" actions={action} flush>
      <Waits moves={moves} />
      <Table
        label="Moves"
        rows={moves}
        columns={[...columns, rowActions]}
        rowKey={partitionName}
        empty={
          <EmptyState title="No partition is moving" icon={ArrowLeftRight}>
            {isSordini() &&
              "Balance the cluster after adding a broker, or drain a broker before removing it."}
          </EmptyState>
        }
      />
      {cancelling && (
        <CancelDialog
          {...props}
          move={cancelling}
          target={target}
          onClose={() => setCancelling(null)}
        />
      )}
    </Card>
  );
}

const waitsShownMax = 5;

/** Says why the moves are not faster. A move that is blocked matters more than a slow one. */
function Waits({ moves }: Pick<Moves, "moves">) {
  const waits = moves.flatMap((move) => move.waits);
  if (waits.length === 0) return null;
  const blocking = waits.filter(isBlocking);
  const messages = new Set([...blocking, ...waits].map(({ message }) => message));
  return (
    <Notice tone={blocking.length > 0 ? "warning" : "neutral"}>
      {[...messages].slice(0, waitsShownMax).map((message) => (
        <p key={message}>{message}</p>
      ))}
    </Notice>
  );
}

function CancelDialog(
  props: Moves & { move: PartitionMove | "all"; target: TopicTarget; onClose: () => void },
) {
  const { move, moves, brokers, isBalancing, onClose } = props;
  const isAll = move === "all";
  // Topics are named instead of partitions, so that a move that ends in between is not an error.
  const [topics] = useState(() => [...new Set((isAll ? moves : [move]).map(({ topic }) => topic))]);
  const running = topics.filter((name) => moves.some(({ topic }) => topic === name));
  const partitions = isAll ? running : [{ topic: move.topic, partition: move.partition }];
  const operands = isAll ? [] : [`${move.topic}:${move.partition}`];
  const isDraining = brokers.some((broker) => broker.mode === "draining" && broker.partitions > 0);
  return (
    <ChangeDialog
      title={isAll ? "Cancel all moves" : `Cancel the move of ${partitionName(move)}`}
      action={isAll ? "Cancel the moves" : "Cancel the move"}
      endpoint="moves.cancel"
      target={props.target}
      input={running.length > 0 ? { partitions } : "These moves have ended."}
      command={cli("partition cancel", operands, { all: isAll })}
      warning="A partition returns to its original replicas, and the new copies are deleted."
      success={({ cancelledCount }) => `Cancelled ${formatCount(cancelledCount, "move")}.`}
      onClose={onClose}
    >
      {(isBalancing || isDraining) && (
        <p>A drain or a balancing run starts its moves again, so stop it first.</p>
      )}
    </ChangeDialog>
  );
}

function describeWaits({ waits }: PartitionMove): string {
  return [...new Set(waits.map(({ reason }) => waitLabels[reason] ?? reason))].join(", ");
}

/** The throttle and the queue only slow a move. Any other reason needs an operator's attention. */
function isBlocking({ reason }: MoveWait): boolean {
  return reason !== "throttle" && reason !== "queued";
}
