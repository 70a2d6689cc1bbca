import type { SchemaVersion } from "@sordini/model/schemas";
import { FileBraces } from "lucide-preact";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import { Button, Card, EmptyState, LinkButton, QueryView } from "../../components/index.ts";
import { link, type ViewProps } from "../../routing/links.ts";
import { typeLabels } from "../schemas/labels.ts";
import { RegisterDialog } from "../schemas/register-dialog.tsx";
import { SchemaText } from "../schemas/schema-text.tsx";
import { TopicPage } from "./topic-page.tsx";

export function TopicSchemaPage({ topic }: ViewProps<"topicSchema">) {
  const query = useQuery("schemas.ofTopic", { topic });
  const [isRegistering, setRegistering] = useState(false);
  const register = <Button onClick={() => setRegistering(true)}>Register a schema</Button>;
  return (
    <TopicPage topic={topic}>
      <QueryView query={query}>
        {({ key, value }) => (
          <>
            {value ? (
              <SchemaCard title="Value" schema={value} />
            ) : (
              <Card>
                <EmptyState title="The values have no schema" icon={FileBraces} action={register}>
                  The registry has no subject <code>{topic}-value</code>.
                </EmptyState>
              </Card>
            )}
            {key && <SchemaCard title="Key" schema={key} />}
          </>
        )}
      </QueryView>
      {isRegistering && (
        <RegisterDialog subject={`${topic}-value`} onClose={() => setRegistering(false)} />
      )}
    </TopicPage>
  );
}

function SchemaCard({ title, schema }: { title: string; schema: SchemaVersion }) {
  const { subject, version, id, schemaType } = schema;
  return (
    <Card
      title={title}
      description={`${typeLabels[schemaType]}, version ${version} of ${subject}, id ${id}`}
      actions={
        <LinkButton small href={link("subject", { subject })}>
          All versions
        </LinkButton>
      }
    >
      <SchemaText schema={schema} />
    </Card>
  );
}
