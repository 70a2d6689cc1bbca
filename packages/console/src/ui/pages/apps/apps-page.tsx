import { Workflow } from "lucide-preact";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Card,
  type Column,
  EmptyState,
  numberColumn,
  Page,
  QueryView,
  Table,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { AppStateBadge, progressColumns } from "./progress.tsx";

export function AppsPage() {
  const query = useQuery("apps.list", {});
  const empty = (
    <EmptyState title="No Streams apps" icon={Workflow}>
      An app that is built with <code>@sordini/streams</code> appears here once it has started, if
      you may describe its topics.
    </EmptyState>
  );
  return (
    <Page title="Streams apps">
      <Card flush>
        <QueryView query={query}>
          {({ apps, warnings }) => (
            <>
              <Warnings sentences={warnings} />
              <Table
                label="Apps"
                rows={apps}
                columns={appColumns}
                rowKey={({ app }) => app}
                filterBy={({ app }) => app}
                empty={empty}
              />
            </>
          )}
        </QueryView>
      </Card>
    </Page>
  );
}

export const appColumns: readonly Column<Output<"apps.list">["apps"][number]>[] = [
  {
    id: "name",
    header: "Name",
    sortBy: ({ app }) => app,
    cell: ({ app }) => <a href={link("app", { app })}>{app}</a>,
  },
  {
    id: "state",
    header: "State",
    width: 116,
    sortBy: ({ state }) => state,
    cell: (app) => <AppStateBadge app={app} />,
  },
  numberColumn("Instances", (row) => row.instanceCount, { wideOnly: true }),
  ...progressColumns,
];
