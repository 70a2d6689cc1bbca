// The record dialog and the list of jobs show a record's parts with these components.
import type { Field, RecordContent } from "../../../api/messages/model.ts";
import { Badge, CodeBlock } from "../../components/index.ts";
import { formatBytes } from "../../text/format.ts";
import { FieldBlock, formatLabels, InlineField, VisibleText } from "./field.tsx";
import "./messages.css";

/** Shows a stack trace in which the errors stand out, and the frames of libraries recede. */
export function StackSection({ stack }: { stack: string }) {
  const classOf = (line: string) => {
    if (!/^\s+(at |\.\.\. )/.test(line)) return "messages-stack-error";
    return /node_modules|\bnode:/.test(line) ? "code-comment" : "";
  };
  return (
    <section class="messages-section messages-stack">
      <h3>Stack trace</h3>
      <CodeBlock label="stack trace" text={stack}>
        {stack.split(/\r?\n/).map((line, index) => (
          <span key={index} class={classOf(line)}>
            <VisibleText text={line} multiline />
          </span>
        ))}
      </CodeBlock>
    </section>
  );
}

export function FieldSection({
  label,
  field,
  absent,
}: {
  label: string;
  field: Field | null;
  absent: string;
}) {
  const isEmpty = field?.sizeBytes === 0 && field.text === "";
  return (
    <section class="messages-section">
      <h3>
        {label} {field && <Badge>{formatLabels[field.format]}</Badge>}
        {field && (
          <span class="muted small">
            {formatBytes(field.sizeBytes)}
            {field.schemaId !== undefined && `, schema ${field.schemaId}`}
            {field.messageName !== undefined && `, ${field.messageName}`}
          </span>
        )}
      </h3>
      {field === null || isEmpty ? (
        <p class="muted">{isEmpty ? "It is empty, which differs from null." : absent}</p>
      ) : (
        <FieldBlock label={label.toLowerCase()} field={field} />
      )}
    </section>
  );
}

export function HeadersSection({ content: { headers, headerCount } }: { content: RecordContent }) {
  return (
    <section class="messages-section">
      <h3>
        Headers <span class="muted small">{headerCount || "none"}</span>
      </h3>
      {headers.length > 0 && (
        <dl class="messages-headers">
          {headers.map(({ name, value }, index) => (
            <div key={index}>
              <dt class="mono">
                <VisibleText text={name} />
              </dt>
              <dd>
                <InlineField field={value} />
              </dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}
