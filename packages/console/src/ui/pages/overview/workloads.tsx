// The Overview shows these cards only for a cluster that has apps or queues.

import type { ComponentChildren } from "preact";
import { useQuery } from "../../client/hooks.ts";
import type { ApiError } from "../../client/http.ts";
import { Card, ErrorNotice, LinkButton, Table, Warnings } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { appColumns } from "../apps/apps-page.tsx";
import { queueColumns } from "../queues/queue-table.tsx";

const rowsMax = 5;
const refresh = { refreshMs: 10_000 };

/** Lists the apps that have crashed, and then those that lag most. */
export function Apps() {
  const { data, error } = useQuery("apps.list", {}, refresh);
  const { apps = [], warnings = [] } = data ?? {};
  const rows = apps.toSorted(
    (a, b) =>
      Number(b.state === "crashed") - Number(a.state === "crashed") || (b.lag ?? 0) - (a.lag ?? 0),
  );
  return (
    <Workloads title="Apps" view="apps" count={apps.length} error={error}>
      <Warnings sentences={warnings} />
      <Table
        label="Apps"
        urlPrefix="apps-"
        rows={rows.slice(0, rowsMax)}
        columns={appColumns}
        rowKey={({ app }) => app}
        empty={null}
      />
    </Workloads>
  );
}

/** Lists the queues with the most unfinished jobs. */
export function Queues() {
  const { data, error } = useQuery("queues.list", {}, refresh);
  const { queues = [], warnings = [] } = data ?? {};
  const rows = queues.toSorted((a, b) => (b.unfinished ?? 0) - (a.unfinished ?? 0));
  return (
    <Workloads title="Queues" view="queues" count={queues.length} error={error}>
      <Warnings sentences={warnings} />
      <Table
        label="Queues"
        urlPrefix="queues-"
        rows={rows.slice(0, rowsMax)}
        columns={queueColumns()}
        rowKey={({ group }) => group}
        empty={null}
      />
    </Workloads>
  );
}

interface WorkloadsProps {
  readonly title: string;
  readonly view: "apps" | "queues";
  readonly count: number;
  readonly error: ApiError | null;
  readonly children: ComponentChildren;
}

function Workloads({ title, view, count, error, children }: WorkloadsProps) {
  if (count === 0) return null;
  const action = (
    <LinkButton small href={link(view)}>
      {count > rowsMax ? `All ${count} ${view}` : `All ${view}`}
    </LinkButton>
  );
  return (
    <Card title={title} actions={action} flush>
      {!error?.isDisconnected && <ErrorNotice error={error} />}
      {children}
    </Card>
  );
}
