import { useEffect, useState } from "preact/hooks";
import type { Encoding, Side } from "../../../api/messages/model.ts";
import type { Content } from "../../../api/messages/worker/encode.ts";
import { useQuery } from "../../client/hooks.ts";
import { Button, FieldRow, SelectField, TextAreaField, NameField } from "../../components/index.ts";
import { typeLabels } from "../schemas/labels.ts";
import { optionsOf } from "./url-state.ts";

export type { Content };

interface ContentFieldProps {
  readonly label: "Key" | "Value";
  readonly topic: string;
  readonly content: Content;
  readonly encodings: Partial<Record<Encoding, string>>;
  readonly onChange: (changes: Partial<Content>) => void;
}

/** Edits a key or value, and how it becomes bytes. */
export function ContentField(props: ContentFieldProps) {
  const { label, content, encodings, onChange } = props;
  return (
    <div class="messages-content">
      <TextAreaField
        label={label}
        rows={Math.min(12, Math.max(label === "Key" ? 1 : 6, linesOf(content.text)))}
        value={content.encoding === "none" ? "" : content.text}
        disabled={content.encoding === "none"}
        hint={
          content.text.includes("\r") && "It has carriage returns, which are kept but not shown."
        }
        onChange={(text) => onChange({ text })}
      />
      <SelectField
        label={`${label} format`}
        value={content.encoding}
        options={optionsOf(encodings)}
        onChange={(encoding) => onChange({ encoding })}
      />
      {content.encoding === "schema" && <SchemaChoice {...props} />}
      {content.encoding === "schema" && <TypeChoice {...props} />}
    </div>
  );
}

export function linesOf(text: string): number {
  return text.split(/\r\n?|\n/).length;
}

/** Takes the place of the fields of a part that is too long to edit. */
export function TooLong({ label, onReplace }: { label: string; onReplace: () => void }) {
  return (
    <div class="row messages-too-long">
      <span class="muted">{label}: it is too long to edit here, and keeps its bytes.</span>
      <Button small onClick={onReplace}>
        Replace {label.toLowerCase()}
      </Button>
    </div>
  );
}

/** Names the message type if the schema is a Protobuf schema. */
function TypeChoice({ label, topic, content, onChange }: ContentFieldProps) {
  const { schemaId, messageName } = content;
  const side: Side = label === "Key" ? "key" : "value";
  const input = schemaId === undefined ? null : { topic, side, schemaId };
  const { data: names, error } = useQuery("messages.messageTypes", input, { refreshMs: null });
  const value = messageName ?? names?.[0];
  if (names === null || value === undefined) return null;
  return (
    <FieldRow>
      <SelectField
        label={`${label} message type`}
        value={value}
        options={[...new Set(names).add(value)].map((name) => ({ value: name, label: name }))}
        error={error?.message}
        onChange={(name) => onChange({ messageName: name })}
      />
    </FieldRow>
  );
}

function SchemaChoice({ label, topic, content, onChange }: ContentFieldProps) {
  const [prefix, setPrefix] = useState(topic);
  const { data, error } = useQuery("messages.schemas", { prefix }, { refreshMs: null });
  const versions = data?.versions ?? [];
  const { schemaId } = content;
  const usual = versions.findLast(({ subject }) => subject === `${topic}-${label.toLowerCase()}`);
  const usualId = usual?.id;
  // The topic's own subject is selected until the user chooses another.
  useEffect(() => {
    if (schemaId !== undefined || usualId === undefined) return;
    onChange({ schemaId: usualId });
  }, [schemaId, usualId]);
  const [isChoosing, setChoosing] = useState(false);
  const chosen = [
    ...versions.filter(({ subject }) => subject === usual?.subject),
    ...versions,
  ].find(({ id }) => id === schemaId);
  if (chosen && !isChoosing) {
    return (
      <div class="row messages-schema">
        <span class="muted small">
          It is encoded as {typeLabels[chosen.schemaType]} with {chosen.subject}, version{" "}
          {chosen.version}.
        </span>
        <Button small onClick={() => setChoosing(true)}>
          Change {label.toLowerCase()} schema
        </Button>
      </div>
    );
  }
  const options = versions.map(({ id, subject, version }) => {
    return { value: String(id), label: `${subject}, version ${version}` };
  });
  const value = String(schemaId ?? "");
  if (!chosen) options.unshift({ value, label: value === "" ? "Choose…" : `Schema ${value}` });
  return (
    <FieldRow>
      <NameField label="Subjects that start with" value={prefix} onChange={setPrefix} mono />
      <SelectField
        label={`${label} schema`}
        value={value}
        options={options}
        hint={
          data?.isComplete === false
            ? "There are more versions than are listed. Type more of the subject."
            : "Write the data as JSON."
        }
        error={error?.message}
        onChange={(id) => onChange({ schemaId: Number(id) })}
      />
    </FieldRow>
  );
}
