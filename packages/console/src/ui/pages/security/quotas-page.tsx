import type { QuotaDescription } from "@sordini/client";
import { Gauge, Pencil, Plus, Trash2 } from "lucide-preact";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import {
  actionsColumn,
  Button,
  Card,
  ChangeDialog,
  type Column,
  EmptyState,
  numberColumn,
  QueryView,
  Table,
} from "../../components/index.ts";
import { QuotaDialog } from "./quota-dialog.tsx";
import { allQuotas, commandsOf, describeEntity } from "./quotas.ts";
import { SecurityLayout } from "./security-layout.tsx";

const nameOf = ({ entity }: QuotaDescription) => describeEntity(entity);

const columns: readonly Column<QuotaDescription>[] = [
  { id: "entity", header: "Applies to", cell: nameOf, sortBy: nameOf },
  ...allQuotas.map(({ name, label, format }) =>
    numberColumn<QuotaDescription>(label, ({ limits }) => limits[name], {
      format,
      width: 130,
      optional: name !== "producerByteRate",
    }),
  ),
];

const empty = (
  <EmptyState title="No quotas" icon={Gauge}>
    A quota limits the throughput or the request rate of a user, a client id or an IP address.
  </EmptyState>
);

type OpenDialog =
  { kind: "set"; quota?: QuotaDescription } | { kind: "delete"; quota: QuotaDescription };

export function QuotasPage() {
  const query = useQuery("security.quotas", {});
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  const onClose = () => setDialog(null);
  const rowActions = actionsColumn<QuotaDescription>([
    {
      icon: Pencil,
      label: (quota) => `Edit the quotas of ${nameOf(quota)}`,
      onClick: (quota) => setDialog({ kind: "set", quota }),
    },
    {
      icon: Trash2,
      label: (quota) => `Delete the quotas of ${nameOf(quota)}`,
      onClick: (quota) => setDialog({ kind: "delete", quota }),
    },
  ]);
  const actions = (
    <Button variant="primary" icon={Plus} onClick={() => setDialog({ kind: "set" })}>
      Set quotas
    </Button>
  );
  return (
    <SecurityLayout actions={actions}>
      <Card flush>
        <QueryView query={query}>
          {(quotas) => (
            <Table
              label="Quotas"
              rows={quotas}
              columns={[...columns, rowActions]}
              rowKey={({ entity }) => JSON.stringify(entity)}
              filterBy={nameOf}
              empty={empty}
            />
          )}
        </QueryView>
      </Card>
      {dialog?.kind === "set" && <QuotaDialog quota={dialog.quota} onClose={onClose} />}
      {dialog?.kind === "delete" && <DeleteQuotasDialog quota={dialog.quota} onClose={onClose} />}
    </SecurityLayout>
  );
}

function DeleteQuotasDialog({ quota, onClose }: { quota: QuotaDescription; onClose: () => void }) {
  const limits = Object.fromEntries(Object.keys(quota.limits).map((name) => [name, null]));
  const input = { entity: quota.entity, limits };
  return (
    <ChangeDialog
      title={`Delete the quotas of ${nameOf(quota)}`}
      action="Delete quotas"
      endpoint="security.alterQuotas"
      input={input}
      command={commandsOf(input)}
      warning="These clients become unlimited, unless a more general quota applies to them."
      success={({ isChanged }) => {
        if (isChanged) return `Deleted the quotas of ${nameOf(quota)}.`;
        return { unchanged: "The quotas were already deleted." };
      }}
      onClose={onClose}
    />
  );
}
