// The Overview omits these cards only for a cluster that is known to have no apps or queues.

import { findQueueObstacle } from "@sordini/model/stuck";
import type { ComponentChildren } from "preact";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import { Card, LinkButton, QueryView, Table } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { appColumns } from "../apps/apps-page.tsx";
import { queueColumns } from "../queues/queue-table.tsx";

const rowsMax = 5;

/** Lists the apps that have crashed or are stuck, and then those that lag most. */
export function Apps({ query }: { query: Query<Output<"apps.list">> }) {
  return (
    <Workloads title="Apps" view="apps" query={query} count={query.data?.apps.length}>
      {({ apps, warnings }) => (
        <Table
          label="Apps"
          urlPrefix="apps-"
          rows={worstOf(apps, (app) => [
            app.state === "crashed" || app.problems.length > 0,
            app.lag,
          ])}
          columns={appColumns}
          rowKey={({ app }) => app}
          incomplete={warnings}
          empty={null}
        />
      )}
    </Workloads>
  );
}

/** Lists the queues that are stuck, and then those with the most unfinished jobs. */
export function Queues({ query }: { query: Query<Output<"queues.list">> }) {
  return (
    <Workloads title="Queues" view="queues" query={query} count={query.data?.queues.length}>
      {({ queues, warnings }) => (
        <Table
          label="Queues"
          urlPrefix="queues-"
          rows={worstOf(queues, (queue) => [findQueueObstacle(queue) !== null, queue.unfinished])}
          columns={queueColumns()}
          rowKey={({ group }) => group}
          incomplete={warnings}
          empty={null}
        />
      )}
    </Workloads>
  );
}

/** An unknown backlog may be the largest, so it comes before the known ones. */
function worstOf<Row>(
  rows: readonly Row[],
  rankOf: (row: Row) => readonly [isStuck: boolean, backlog: number | null],
): Row[] {
  const ranked = rows.map((row) => {
    const [isStuck, backlog] = rankOf(row);
    return { row, isStuck, backlog: backlog ?? Number.MAX_SAFE_INTEGER };
  });
  ranked.sort((a, b) => Number(b.isStuck) - Number(a.isStuck) || b.backlog - a.backlog);
  return ranked.slice(0, rowsMax).map(({ row }) => row);
}

interface WorkloadsProps<Data> {
  readonly title: string;
  readonly view: "apps" | "queues";
  readonly query: Query<Data>;
  readonly count: number | undefined;
  readonly children: (data: Data) => ComponentChildren;
}

function Workloads<Data extends { warnings: readonly string[] }>(props: WorkloadsProps<Data>) {
  const { title, view, query, count, children } = props;
  const isEmpty = query.data === undefined || (count === 0 && query.data.warnings.length === 0);
  // The connection banner reports a lost node once for the whole page.
  if (isEmpty && (query.error === null || query.error.isDisconnected)) return null;
  const action = (
    <LinkButton small href={link(view)}>
      {count !== undefined && count > rowsMax ? `All ${count} ${view}` : `All ${view}`}
    </LinkButton>
  );
  return (
    <Card title={title} actions={action} flush>
      <QueryView query={query}>{children}</QueryView>
    </Card>
  );
}
