import { cli } from "@sordini/base/commands";
import type { TransactionState } from "@sordini/client";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Badge,
  Button,
  Card,
  ChangeDialog,
  CheckboxField,
  type Column,
  Dialog,
  EmptyState,
  numberColumn,
  Properties,
  QueryView,
  Table,
  textColumn,
  type Tone,
} from "../../components/index.ts";
import { hrefWith, setUrlParameters, urlParameter, useUrlFlag } from "../../routing/location.ts";
import { formatDateTime, formatDuration, partitionName } from "../../text/format.ts";
import { ClusterLayout, PartitionLink } from "./cluster-layout.tsx";

type Row = Output<"cluster.transactions">["transactions"][number];

const tones: Readonly<Record<TransactionState, Tone>> = {
  Empty: "neutral",
  Ongoing: "info",
  PrepareCommit: "warning",
  PrepareAbort: "warning",
  CompleteCommit: "success",
  CompleteAbort: "neutral",
};

const columns: readonly Column<Row>[] = [
  {
    ...textColumn<Row>("Transactional id", ({ transactionalId }) => transactionalId),
    cell: ({ transactionalId: id }) => <a href={hrefWith({ id })}>{id}</a>,
  },
  {
    ...textColumn<Row>("State", ({ state }) => state, { width: 136 }),
    cell: ({ state }) => (
      <Badge tone={tones[state]} reassures={false}>
        {state}
      </Badge>
    ),
  },
  numberColumn("Open for", ({ ageMs }) => ageMs, { format: formatDuration }),
  numberColumn("Partitions", ({ partitionCount }) => partitionCount, { optional: true }),
  numberColumn("Producer id", ({ producerId }) => producerId, {
    format: String,
    width: 130,
    optional: true,
  }),
  numberColumn("Epoch", ({ producerEpoch }) => producerEpoch, { optional: true }),
];

export function TransactionsPage() {
  const query = useQuery("cluster.transactions", {});
  const [onlyOpen, setOnlyOpen] = useUrlFlag("open");
  const id = urlParameter("id");
  const toolbar = <CheckboxField label="Only open" value={onlyOpen} onChange={setOnlyOpen} />;
  const empty = (
    <EmptyState title={onlyOpen ? "No transaction is open" : "No transactions"}>
      A transactional id appears when a producer uses it, if you may describe that id.
    </EmptyState>
  );
  return (
    <ClusterLayout>
      <Card flush>
        <QueryView query={query}>
          {({ transactions, warnings }) => (
            <Table
              label="Transactions"
              rows={transactions.filter(({ ageMs }) => !onlyOpen || ageMs !== null)}
              columns={columns}
              rowKey={({ transactionalId }) => transactionalId}
              defaultSort="-open-for"
              filterBy={({ transactionalId, state }) => `${transactionalId} ${state}`}
              toolbar={toolbar}
              incomplete={warnings}
              empty={empty}
            />
          )}
        </QueryView>
      </Card>
      {id !== null && <TransactionDialog key={id} transactionalId={id} />}
    </ClusterLayout>
  );
}

function TransactionDialog({ transactionalId }: { transactionalId: string }) {
  const query = useQuery("cluster.transaction", { transactionalId }, { refreshMs: 2000 });
  const [isAborting, setAborting] = useState(false);
  if (isAborting) {
    return (
      <ChangeDialog
        title="Abort the transaction"
        action="Abort"
        endpoint="cluster.abortTransaction"
        input={{ transactionalId }}
        command={cli("txn abort", [transactionalId], { yes: true })}
        warning="The transaction's records and offsets are discarded, and it can no longer commit."
        success={({ wasOpen }) =>
          wasOpen ? "Aborted the transaction." : "No transaction was open."
        }
        onClose={() => setAborting(false)}
      >
        <p>
          This aborts whichever transaction of <strong>{transactionalId}</strong> is open now, so
          that read_committed consumers can continue.
        </p>
      </ChangeDialog>
    );
  }
  const footer = query.data?.state === "Ongoing" && (
    <Button variant="danger" onClick={() => setAborting(true)}>
      Abort transaction
    </Button>
  );
  return (
    <Dialog title={transactionalId} footer={footer} onClose={() => setUrlParameters({ id: null })}>
      <QueryView query={query}>{(transaction) => <Details {...transaction} />}</QueryView>
    </Dialog>
  );
}

function Details(transaction: Output<"cluster.transaction">) {
  const { state, ageMs, partitions } = transaction;
  const links = partitions.map((partition) => (
    <PartitionLink key={partitionName(partition)} {...partition} />
  ));
  const items = {
    State: (
      <Badge tone={tones[state]} reassures={false}>
        {state}
      </Badge>
    ),
    Started: formatDateTime(transaction.startedAtMs),
    "Open for": ageMs === null ? undefined : formatDuration(ageMs),
    Timeout: formatDuration(transaction.transactionTimeoutMs),
    "Producer id": transaction.producerId,
    "Producer epoch": transaction.producerEpoch,
    Partitions: links.length === 0 ? undefined : <div class="row">{links}</div>,
  };
  return <Properties items={items} />;
}
