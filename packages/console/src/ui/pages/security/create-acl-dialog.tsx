import { operationsByType } from "@sordini/model/acls";
import { useState } from "preact/hooks";
import {
  ChangeDialog,
  CheckboxField,
  FieldRow,
  SegmentedField,
  SelectField,
  NameField,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import {
  type AclForm,
  aclsOf,
  commandOf,
  emptyForm,
  isOptional,
  nameMistakeOf,
  resourceTypesOf,
} from "./acl-form.ts";
import { describeAcl, ResourceTypeField, resourceLabels } from "./resources.tsx";

const presets = [
  { value: "producer", label: "Producer" },
  { value: "consumer", label: "Consumer" },
  { value: "custom", label: "One operation" },
] as const;

const permissions = [
  { value: "allow", label: "Allow" },
  { value: "deny", label: "Deny" },
] as const;

interface FormProps {
  readonly form: AclForm;
  readonly set: (changed: Partial<AclForm>) => void;
}

export function CreateAclDialog({ onClose }: { onClose: () => void }) {
  const [form, setForm] = useState(emptyForm);
  const set: FormProps["set"] = (changed) => setForm({ ...form, ...changed });
  const hasMistake = resourceTypesOf(form).some((type) => nameMistakeOf(form, type) !== null);
  const acls = hasMistake ? null : aclsOf(form);
  return (
    <ChangeDialog
      title="Create ACLs"
      action="Create"
      endpoint="security.createAcls"
      input={acls ? { acls } : "Enter a principal and valid names."}
      command={commandOf(form)}
      success={({ created, existing }) => {
        const existed = `${formatCount(existing, "ACL")} already existed.`;
        if (created === 0) return { unchanged: existed };
        return `Created ${formatCount(created, "ACL")}.${existing === 0 ? "" : ` ${existed}`}`;
      }}
      onClose={onClose}
    >
      <FieldRow>
        <NameField
          label="Principal"
          hint="A user's name, or * for everyone."
          value={form.principal}
          onChange={(principal) => set({ principal })}
          required
        />
        <NameField
          label="Host"
          placeholder="Any"
          hint="An IP address, or a range such as 10.0.0.0/8."
          pattern="\*|[\d.]+(/\d+)?|[\da-fA-F]*:[\da-fA-F:.]+(/\d+)?"
          value={form.host}
          onChange={(host) => set({ host })}
        />
      </FieldRow>
      <SegmentedField
        label="Access"
        value={form.preset}
        options={presets}
        onChange={(preset) => set({ preset })}
      />
      {form.preset === "custom" && <OperationFields form={form} set={set} />}
      <NameFields form={form} set={set} />
      {acls && (
        <div class="muted small" role="group" aria-label="Preview">
          {acls.map(describeAcl).map((text) => (
            <p key={text}>{text}</p>
          ))}
        </div>
      )}
    </ChangeDialog>
  );
}

function OperationFields({ form, set }: FormProps) {
  const operations = [...operationsByType[form.resourceType], "all" as const];
  return (
    <FieldRow>
      <SelectField
        label="Permission"
        value={form.permission}
        options={permissions}
        onChange={(permission) => set({ permission })}
      />
      <ResourceTypeField
        value={form.resourceType}
        onChange={(type) => set({ resourceType: type, operation: operationsByType[type][0] })}
      />
      <SelectField
        label="Operation"
        value={form.operation}
        options={operations.map((value) => ({ value, label: value }))}
        onChange={(operation) => set({ operation })}
      />
    </FieldRow>
  );
}

function NameFields({ form, set }: FormProps) {
  const types = resourceTypesOf(form).filter((type) => type !== "cluster");
  if (types.length === 0) return null;
  return (
    <>
      <FieldRow>
        {types.map((type) => (
          <NameField
            key={type}
            label={resourceLabels[type]}
            placeholder={isOptional(form, type) ? "Only for transactions" : "A name, or * for all"}
            error={nameMistakeOf(form, type)}
            value={form.names[type] ?? ""}
            onChange={(name) => set({ names: { ...form.names, [type]: name } })}
            required={!isOptional(form, type)}
          />
        ))}
      </FieldRow>
      <CheckboxField
        label="Treat the names as prefixes"
        value={form.prefixed}
        onChange={(prefixed) => set({ prefixed })}
      />
    </>
  );
}
