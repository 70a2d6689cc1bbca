import { useEffect, useState } from "preact/hooks";
import type { Encoding } from "../../../api/messages/model.ts";
import type { Input } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import { Button, FieldRow, SelectField, TextAreaField, TextField } from "../../components/index.ts";
import { typeLabels } from "../schemas/labels.ts";
import { optionsOf } from "./url-state.ts";

export type Draft = Input<"messages.encode">;
export type Content = Draft["key"];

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
        rows={Math.min(12, Math.max(label === "Key" ? 1 : 6, content.text.split("\n").length))}
        value={content.encoding === "none" ? "" : content.text}
        disabled={content.encoding === "none"}
        onChange={(text) => onChange({ text })}
      />
      <SelectField
        label={`${label} format`}
        value={content.encoding}
        options={optionsOf(encodings)}
        onChange={(encoding) => onChange({ encoding })}
      />
      {content.encoding === "schema" && <SchemaChoice {...props} />}
    </div>
  );
}

function SchemaChoice({ label, topic, content, onChange }: ContentFieldProps) {
  const [prefix, setPrefix] = useState(topic);
  const { data = [], error } = useQuery("messages.schemas", { prefix }, { refreshMs: null });
  const { schemaId } = content;
  const usual = data.findLast(({ subject }) => subject === `${topic}-${label.toLowerCase()}`);
  const usualId = usual?.id;
  // The topic's own subject is selected until the user chooses another.
  useEffect(() => {
    if (schemaId !== undefined || usualId === undefined) return;
    onChange({ schemaId: usualId });
  }, [schemaId, usualId]);
  const [isChoosing, setChoosing] = useState(false);
  const chosen = [usual, ...data].find((each) => each?.id === schemaId);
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
  const options = data.map(({ id, subject, version }) => {
    return { value: String(id), label: `${subject}, version ${version}` };
  });
  const value = String(schemaId ?? "");
  if (!chosen) options.unshift({ value, label: value === "" ? "Choose…" : `Schema ${value}` });
  return (
    <FieldRow>
      <TextField label="Subjects that start with" value={prefix} onChange={setPrefix} mono />
      <SelectField
        label={`${label} schema`}
        value={value}
        options={options}
        hint="Write the data as JSON."
        error={error?.message}
        onChange={(id) => onChange({ schemaId: Number(id) })}
      />
      {schemaId !== undefined && (chosen?.schemaType ?? "PROTOBUF") === "PROTOBUF" && (
        <TextField
          label="Protobuf message"
          placeholder="The first one"
          value={content.messageName ?? ""}
          onChange={(name) => onChange({ messageName: name || undefined })}
          mono
        />
      )}
    </FieldRow>
  );
}
