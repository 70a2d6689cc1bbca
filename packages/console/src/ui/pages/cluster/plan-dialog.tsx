import { cli } from "@sordini/base/commands";
import type {
  BalancePlan,
  BrokerLoad,
  PlannedBroker,
  PlannedMove,
  ReplicaChange,
} from "@sordini/client";
import type { ComponentChildren } from "preact";
import { useQuery } from "../../client/hooks.ts";
import {
  Card,
  ChangeDialog,
  type Column,
  Notice,
  numberColumn,
  QueryView,
  Table,
  textColumn,
} from "../../components/index.ts";
import { formatBytes, formatCount, formatNumber, partitionName } from "../../text/format.ts";

export interface PlanDialogProps {
  /** The broker to drain, or null to balance the cluster. */
  readonly drain: number | null;
  readonly onDone?: () => void;
  readonly onClose: () => void;
  /** Fields above the plan. */
  readonly children?: ComponentChildren;
}

/** Previews a balancing run or a drain, and starts it. */
export function PlanDialog({ drain, children, ...handlers }: PlanDialogProps) {
  // Planning is expensive in a large cluster, so it is not repeated.
  const query = useQuery("moves.plan", { drain }, { refreshMs: null });
  const isDrain = drain !== null;
  // Draining an empty broker is useful too, because that keeps new replicas away from it.
  const isUseful =
    query.data !== undefined && query.error === null && (isDrain || moveCountOf(query.data) > 0);
  const warning = "The broker loses all of its replicas, and gets none until you stop the drain.";
  return (
    <ChangeDialog
      title={isDrain ? `Drain broker ${drain}` : "Balance the cluster"}
      action={isDrain ? "Start drain" : "Start balancing"}
      endpoint="moves.start"
      input={isUseful ? { drain } : "This needs a plan with moves."}
      command={isDrain ? cli("broker drain", [drain]) : cli("cluster balance")}
      warning={isDrain && isUseful ? warning : undefined}
      success={({ moveCount }) => {
        const work = isDrain ? `draining broker ${drain}` : "balancing";
        return `Started ${work}, with ${formatCount(moveCount, "move")} planned.`;
      }}
      wide
      {...handlers}
    >
      {children}
      <QueryView query={query}>{(plan) => <Plan plan={plan} />}</QueryView>
    </ChangeDialog>
  );
}

export const replicasColumn: Column<ReplicaChange> = {
  id: "replicas",
  header: "Replicas",
  width: 150,
  cell: ({ from, to }) => `${from.join(", ")} → ${to.join(", ")}`,
};

const moveColumns: readonly Column<PlannedMove>[] = [
  textColumn("Partition", partitionName, { width: 180 }),
  replicasColumn,
  numberColumn("Size", ({ bytes }) => bytes, { format: formatBytes, optional: true }),
  textColumn("Reason", ({ reason }) => reason, { optional: true }),
];

const brokerColumns: readonly Column<PlannedBroker>[] = [
  { id: "broker", header: "Broker", width: 72, cell: ({ nodeId }) => nodeId },
  loadColumn("Replicas", "replicas", formatNumber),
  loadColumn("Leaders", "leaders", formatNumber),
  loadColumn("Size", "bytes", formatBytes),
];

function loadColumn(
  header: string,
  field: keyof BrokerLoad,
  format: typeof formatNumber,
): Column<PlannedBroker> {
  const cell = ({ before, after }: PlannedBroker) =>
    before[field] === after[field]
      ? format(after[field])
      : `${format(before[field])} → ${format(after[field])}`;
  return { id: field, header, align: "end", cell };
}

function Plan({ plan }: { plan: BalancePlan }) {
  const { moves, omittedCount, bytes, obstacles, brokers } = plan;
  const moveCount = moveCountOf(plan);
  return (
    <>
      {moveCount === 0 ? (
        <p>{obstacles.length > 0 ? "No move is possible now." : "There is nothing to move."}</p>
      ) : (
        <p>
          The plan has <strong>{formatCount(moveCount, "move")}</strong>, and copies{" "}
          <strong>{formatBytes(bytes)}</strong>. Partitions stay available. The controller plans
          again as moves end, so later moves may differ.
        </p>
      )}
      {obstacles.map((obstacle) => (
        <Notice key={obstacle} tone="warning">
          {obstacle}
        </Notice>
      ))}
      <Card flush>
        <Table
          label="Broker load"
          rows={brokers}
          columns={brokerColumns}
          rowKey={({ nodeId }) => nodeId}
          wrap
          empty={null}
        />
      </Card>
      {moves.length > 0 && (
        <Card flush>
          <Table
            label="Planned moves"
            rows={moves}
            columns={moveColumns}
            rowKey={(move) => `${partitionName(move)} ${move.to.join()}`}
            urlPrefix="plan-"
            empty={null}
          />
        </Card>
      )}
      {omittedCount > 0 && (
        <p class="muted">
          The list omits {formatCount(omittedCount, "move")}, because there are too many or you may
          not describe their topics.
        </p>
      )}
    </>
  );
}

function moveCountOf({ moves, omittedCount }: BalancePlan): number {
  return moves.length + omittedCount;
}
