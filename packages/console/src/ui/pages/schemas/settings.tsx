import { cli } from "@sordini/base/commands";
import type { CompatibilityLevel, RegistryMode } from "@sordini/model/schemas";
import { Pencil } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import {
  Badge,
  Button,
  Card,
  ChangeDialog,
  CheckboxField,
  Columns,
  QueryView,
  SelectField,
} from "../../components/index.ts";
import { levelDescriptions, modeDescriptions } from "./labels.ts";

interface Setting<Value> {
  /** Null while the subject follows the global value. */
  readonly own: Value | null;
  readonly global: Value;
}

/** Shows the compatibility level and the mode of a subject, or the global ones for null. */
export function Settings({ subject }: { subject: string | null }) {
  const query = useQuery("schemas.settings", { subject });
  const [editing, setEditing] = useState<"compatibility" | "mode" | null>(null);
  const onClose = () => setEditing(null);
  return (
    <QueryView query={query}>
      {({ compatibility, mode }) => (
        <Columns>
          <SettingCard
            title={subject === null ? "Global compatibility" : "Compatibility"}
            setting={compatibility}
            descriptions={levelDescriptions}
            onEdit={() => setEditing("compatibility")}
          />
          <SettingCard
            title={subject === null ? "Global mode" : "Mode"}
            setting={mode}
            descriptions={modeDescriptions}
            onEdit={() => setEditing("mode")}
          />
          {editing === "compatibility" && (
            <CompatibilityDialog subject={subject} setting={compatibility} onClose={onClose} />
          )}
          {editing === "mode" && <ModeDialog subject={subject} setting={mode} onClose={onClose} />}
        </Columns>
      )}
    </QueryView>
  );
}

interface Described<Value extends string> {
  readonly setting: Setting<Value>;
  readonly descriptions: Readonly<Record<Value, ComponentChildren>>;
}

function SettingCard<Value extends string>(
  props: Described<Value> & { title: string; onEdit: () => void },
) {
  const { title, setting, descriptions, onEdit } = props;
  const value = setting.own ?? setting.global;
  const label = `Change ${title.toLowerCase()}`;
  const edit = <Button small variant="ghost" icon={Pencil} label={label} onClick={onEdit} />;
  return (
    <Card title={title} actions={edit}>
      <div class="row">
        <strong>{value}</strong>
        {setting.own === null && <Badge>Global setting</Badge>}
      </div>
      <p class="muted small">{descriptions[value]}</p>
    </Card>
  );
}

interface DialogProps<Value> {
  readonly subject: string | null;
  readonly setting: Setting<Value>;
  readonly onClose: () => void;
}

function CompatibilityDialog({ subject, setting, onClose }: DialogProps<CompatibilityLevel>) {
  const [level, setLevel] = useState(setting.own);
  return (
    <ChangeDialog
      title="Change the compatibility level"
      action="Save"
      endpoint="schemas.setCompatibility"
      input={{ subject, level }}
      command={cli("schema compatibility", operandsOf(subject), { set: level, clear: !level })}
      success={reportOf("The compatibility level", level ?? setting.global)}
      onClose={onClose}
    >
      <SettingField
        label="Level"
        subject={subject}
        setting={{ ...setting, own: level }}
        descriptions={levelDescriptions}
        onChange={setLevel}
      />
    </ChangeDialog>
  );
}

function ModeDialog({ subject, setting, onClose }: DialogProps<RegistryMode>) {
  const [mode, setMode] = useState(setting.own);
  const [isForced, setForced] = useState(false);
  const force = isForced && mode === "IMPORT";
  return (
    <ChangeDialog
      title="Change the mode"
      action="Save"
      endpoint="schemas.setMode"
      input={{ subject, mode, force }}
      command={cli("schema mode", operandsOf(subject), { set: mode, clear: !mode, force })}
      success={reportOf("The mode", mode ?? setting.global)}
      onClose={onClose}
    >
      <SettingField
        label="Mode"
        subject={subject}
        setting={{ ...setting, own: mode }}
        descriptions={modeDescriptions}
        onChange={setMode}
      />
      {mode === "IMPORT" && (
        <CheckboxField label="Force it, even if schemas exist" value={force} onChange={setForced} />
      )}
    </ChangeDialog>
  );
}

interface SettingFieldProps<Value extends string> extends Described<Value> {
  readonly label: string;
  readonly subject: string | null;
  readonly onChange: (own: Value | null) => void;
}

function SettingField<Value extends string>(props: SettingFieldProps<Value>) {
  const { label, subject, setting, descriptions, onChange } = props;
  const options = Object.keys(descriptions).map((value) => ({ value, label: value }));
  const inherited = { value: "", label: `Use the global setting (${setting.global})` };
  return (
    <SelectField
      label={label}
      value={setting.own ?? ""}
      options={subject === null ? options : [inherited, ...options]}
      hint={descriptions[setting.own ?? setting.global]}
      onChange={(value) => onChange(value === "" ? null : (value as Value))}
    />
  );
}

function reportOf(name: string, value: string) {
  return ({ isChanged }: { isChanged: boolean }) =>
    isChanged ? `${name} is now ${value}.` : { unchanged: `${name} was already ${value}.` };
}

function operandsOf(subject: string | null): string[] {
  return subject === null ? [] : [subject];
}
