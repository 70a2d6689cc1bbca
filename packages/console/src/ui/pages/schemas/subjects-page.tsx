import { FileJson, Plus } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Badge,
  Button,
  Card,
  CheckboxField,
  type Column,
  EmptyState,
  numberColumn,
  Page,
  QueryView,
  Table,
  Unknown,
  Warnings,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { useUrlFlag } from "../../routing/location.ts";
import { unknownValue } from "../../text/format.ts";
import { typeLabels } from "./labels.ts";
import { ReadOnlyBanner } from "./read-only-banner.tsx";
import { RegisterDialog } from "./register-dialog.tsx";
import { Settings } from "./settings.tsx";

const formatId = (id: number | null) => String(id ?? unknownValue);

type Row = Output<"schemas.subjects">[number];

const isLatestUnknown = ({ deleted, latest }: Row) => !deleted && latest === null;
const latestUnknown =
  "Some latest versions are unknown, because the schemas are too large to list at once, " +
  "or have just changed.";

const columns: readonly Column<Row>[] = [
  {
    id: "subject",
    header: "Subject",
    cell: ({ subject }) => <a href={link("subject", { subject })}>{subject}</a>,
    sortBy: ({ subject }) => subject,
  },
  {
    id: "type",
    header: "Type",
    cell: ({ deleted, latest }) => {
      if (deleted) return <Badge tone="warning">Soft-deleted</Badge>;
      return latest ? typeLabels[latest.schemaType] : <Unknown />;
    },
    sortBy: ({ latest }) => latest?.schemaType ?? null,
    width: 120,
  },
  numberColumn("Version", ({ latest }) => latest?.version, { optional: true, format: formatId }),
  numberColumn("Schema id", ({ latest }) => latest?.id, { optional: true, format: formatId }),
];

const empty = (
  <EmptyState title="No subjects" icon={FileJson}>
    A subject appears here once a schema is registered for a topic that you may describe.
  </EmptyState>
);

export function SubjectsPage() {
  const [deleted, setDeleted] = useUrlFlag("deleted");
  const [isRegistering, setRegistering] = useState(false);
  const query = useQuery("schemas.subjects", { deleted }, { refreshMs: 15_000 });
  const actions = (
    <Button variant="primary" icon={Plus} onClick={() => setRegistering(true)}>
      Register schema
    </Button>
  );
  const toolbar = <CheckboxField label="Show soft-deleted" value={deleted} onChange={setDeleted} />;
  return (
    <Page title="Schemas" actions={actions}>
      <ReadOnlyBanner />
      <Settings subject={null} />
      <Card flush>
        <QueryView query={query}>
          {(subjects) => (
            <>
              <Warnings sentences={subjects.some(isLatestUnknown) ? [latestUnknown] : []} />
              <Table
                label="Subjects"
                rows={subjects}
                columns={columns}
                rowKey={({ subject }) => subject}
                filterBy={({ subject }) => subject}
                toolbar={toolbar}
                empty={empty}
              />
            </>
          )}
        </QueryView>
      </Card>
      {isRegistering && <RegisterDialog onClose={() => setRegistering(false)} />}
    </Page>
  );
}
