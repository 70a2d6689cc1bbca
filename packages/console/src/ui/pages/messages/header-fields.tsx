import { Plus, X } from "lucide-preact";
import { Button, SelectField, TextAreaField, TextField } from "../../components/index.ts";
import { type Content, linesOf, TooLong } from "./content-field.tsx";
import type { Form, FormHeader } from "./edit.ts";
import { optionsOf } from "./url-state.ts";

const encodings = optionsOf<Content["encoding"]>({ text: "Text", hex: "Hex", none: "Null" });
const emptyText: Content = { encoding: "text", text: "" };

/** Edits the headers of a record, in their order and with any duplicates. */
export function HeaderFields(props: {
  headers: Form["headers"];
  onChange: (headers: Form["headers"]) => void;
}) {
  const { headers, onChange } = props;
  return (
    <div class="stack">
      {headers.length > 0 && <span class="field-label">Headers</span>}
      {headers.map((header, index) => (
        <HeaderRow
          key={index}
          label={`Header ${index + 1}`}
          header={header}
          onChange={(changes) => onChange(headers.with(index, { ...header, ...changes }))}
          onRemove={() => onChange(headers.toSpliced(index, 1))}
        />
      ))}
      <div>
        <Button
          small
          icon={Plus}
          onClick={() => onChange([...headers, { name: "", value: emptyText }])}
        >
          Add header
        </Button>
      </div>
    </div>
  );
}

function HeaderRow(props: {
  label: string;
  header: FormHeader;
  onChange: (changes: Partial<FormHeader>) => void;
  onRemove: () => void;
}) {
  const { label, header, onChange } = props;
  const { name, value } = header;
  const nameField = {
    label: `${label} name`,
    hideLabel: true,
    placeholder: "Name",
    value: name,
    onChange: (text: string) => onChange({ name: text }),
  };
  return (
    <div class="messages-header-fields">
      {/* A field with one line would drop the line breaks. */}
      {linesOf(name) > 1 ? (
        <TextAreaField {...nameField} rows={2} />
      ) : (
        <TextField {...nameField} mono />
      )}
      {value === null ? (
        <TooLong label={`${label} value`} onReplace={() => onChange({ value: emptyText })} />
      ) : (
        <>
          <TextAreaField
            label={`${label} value`}
            hideLabel
            placeholder="Value"
            rows={Math.min(4, linesOf(value.text))}
            value={value.encoding === "none" ? "" : value.text}
            disabled={value.encoding === "none"}
            onChange={(text) => onChange({ value: { ...value, text } })}
          />
          <SelectField
            label={`${label} format`}
            hideLabel
            value={value.encoding}
            options={encodings}
            onChange={(encoding) => onChange({ value: { ...value, encoding } })}
          />
        </>
      )}
      <Button
        variant="ghost"
        icon={X}
        label={`Remove ${label.toLowerCase()}`}
        onClick={props.onRemove}
      />
    </div>
  );
}
