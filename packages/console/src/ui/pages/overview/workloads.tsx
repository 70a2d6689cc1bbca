// The Overview omits these cards only for a cluster that is known to have no apps or queues.

import type { ComponentChildren } from "preact";
import type { Output } from "../../client/calls.ts";
import type { Query } from "../../client/hooks.ts";
import { Card, LinkButton, QueryView, Table } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { appColumns } from "../apps/apps-page.tsx";
import { queueColumns } from "../queues/queue-table.tsx";
import { firstOf, type Ranked, rowsMax } from "./ranking.ts";

export interface ListProps<Name extends "groups.list" | "apps.list" | "queues.list"> {
  readonly query: Query<Output<Name>>;
  readonly ranking: readonly Ranked[];
}

/** Lists the apps that have crashed or are stuck, and then those that lag most. */
export function Apps({ query, ranking }: ListProps<"apps.list">) {
  return (
    <Workloads title="Apps" view="apps" query={query} count={query.data?.apps.length}>
      {({ warnings }) => (
        <Table
          label="Apps"
          urlPrefix="apps-"
          rows={firstOf(ranking, "App")}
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
export function Queues({ query, ranking }: ListProps<"queues.list">) {
  return (
    <Workloads title="Queues" view="queues" query={query} count={query.data?.queues.length}>
      {({ warnings }) => (
        <Table
          label="Queues"
          urlPrefix="queues-"
          rows={firstOf(ranking, "Queue")}
          columns={queueColumns()}
          rowKey={({ group }) => group}
          incomplete={warnings}
          empty={null}
        />
      )}
    </Workloads>
  );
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
