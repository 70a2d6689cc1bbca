import type { QuotaDescription, QuotaEntity, QuotaLimits } from "@sordini/client";
import { useState } from "preact/hooks";
import {
  ChangeDialog,
  FieldRow,
  SelectField,
  NameField,
  TextField,
} from "../../components/index.ts";
import {
  clientQuotas,
  commandsOf,
  describeEntity,
  type EntityPart,
  entityParts,
  ipQuotas,
} from "./quotas.ts";

/** An entity's value is its parts, separated by spaces. */
const entityOptions = [
  { value: "user", label: "A user" },
  { value: "clientId", label: "A client id" },
  { value: "user clientId", label: "A user with a client id" },
  { value: "ip", label: "An IP address" },
];

export interface QuotaDialogProps {
  /** The quotas to edit. Without it, the user chooses the entity. */
  readonly quota: QuotaDescription | undefined;
  readonly onClose: () => void;
}

export function QuotaDialog({ quota, onClose }: QuotaDialogProps) {
  const [entity, setEntity] = useState<QuotaEntity>(quota?.entity ?? { user: null });
  const [edited, setEdited] = useState<Partial<Record<keyof QuotaLimits, string>>>({});
  const kinds = entity.ip === undefined ? clientQuotas : ipQuotas;
  // Only the edited limits are sent, and clearing a field removes its limit.
  const changes = kinds.flatMap(({ name }): [string, number | null][] => {
    if (edited[name]) return [[name, Number(edited[name])]];
    return edited[name] === "" && quota?.limits[name] !== undefined ? [[name, null]] : [];
  });
  const input = { entity, limits: Object.fromEntries(changes) };
  return (
    <ChangeDialog
      title={quota ? `Edit the quotas of ${describeEntity(entity)}` : "Set quotas"}
      action="Save"
      endpoint="security.alterQuotas"
      input={changes.length > 0 ? input : "Enter a new limit as a number."}
      command={commandsOf(input)}
      success={({ isChanged }) => {
        if (isChanged) return `Saved the quotas of ${describeEntity(entity)}.`;
        return { unchanged: "The quotas already had these values." };
      }}
      onClose={onClose}
    >
      {!quota && <EntityFields entity={entity} onChange={setEntity} />}
      {kinds.map(({ name, label, unit, format }) => {
        const value = edited[name] ?? String(quota?.limits[name] ?? "");
        return (
          <TextField
            key={name}
            label={`${label} (${unit})`}
            type="number"
            min={0}
            step="any"
            placeholder="Not set"
            hint={Number(value) > 0 && `${format(Number(value))} on each broker`}
            value={value}
            onChange={(text) => setEdited({ ...edited, [name]: text })}
          />
        );
      })}
    </ChangeDialog>
  );
}

function EntityFields(props: { entity: QuotaEntity; onChange: (entity: QuotaEntity) => void }) {
  const { entity, onChange } = props;
  const parts = Object.keys(entity) as EntityPart[];
  const setParts = (value: string) =>
    onChange(
      Object.fromEntries(
        value.split(" ").map((part) => [part, entity[part as EntityPart] ?? null]),
      ),
    );
  return (
    <>
      <SelectField
        label="Applies to"
        value={parts.join(" ")}
        options={entityOptions}
        onChange={setParts}
      />
      <FieldRow>
        {parts.map((part) => (
          <NameField
            key={part}
            label={entityParts[part].label}
            placeholder="Default"
            hint={`If empty, it applies to each ${entityParts[part].noun} without its own quota.`}
            value={entity[part] ?? ""}
            onChange={(name) => onChange({ ...entity, [part]: name || null })}
          />
        ))}
      </FieldRow>
    </>
  );
}
