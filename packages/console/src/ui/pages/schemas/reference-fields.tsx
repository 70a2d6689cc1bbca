import type { SchemaReference } from "@sordini/model/schemas";
import { Plus, X } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { Button, NameField, TextField, Toolbar } from "../../components/index.ts";

export interface ReferenceFieldsProps {
  readonly references: readonly SchemaReference[];
  readonly onChange: (references: readonly SchemaReference[]) => void;
  /** More buttons, beside the one that adds a reference. */
  readonly children?: ComponentChildren;
}

export function ReferenceFields({ references, onChange, children }: ReferenceFieldsProps) {
  const add = () => onChange([...references, { name: "", subject: "", version: 1 }]);
  const rows = references.map((reference, index) => {
    const set = (fields: Partial<SchemaReference>) =>
      onChange(references.with(index, { ...reference, ...fields }));
    return (
      <Toolbar key={index}>
        <TextField
          label="Type, $ref or import"
          value={reference.name}
          onChange={(name) => set({ name })}
          required
        />
        <NameField
          label="Defined by subject"
          value={reference.subject}
          onChange={(subject) => set({ subject })}
          required
        />
        <TextField
          label="In version"
          type="number"
          min={1}
          value={String(reference.version || "")}
          onChange={(version) => set({ version: Number(version) })}
          required
        />
        <Button
          variant="ghost"
          icon={X}
          label={`Remove reference ${index + 1}`}
          onClick={() => onChange(references.toSpliced(index, 1))}
        />
      </Toolbar>
    );
  });
  return (
    <>
      {rows}
      <div class="row">
        <Button icon={Plus} onClick={add}>
          Add reference
        </Button>
        {children}
      </div>
    </>
  );
}
