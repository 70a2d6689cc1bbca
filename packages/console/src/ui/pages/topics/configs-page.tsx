import { cli } from "@sordini/base/commands";
import { inUnitOfSetting } from "@sordini/base/units";
import type { ConfigEntry } from "@sordini/client";
import { Pencil, RotateCcw } from "lucide-preact";
import { useState } from "preact/hooks";
import { useQuery } from "../../client/hooks.ts";
import {
  actionsColumn,
  Badge,
  Card,
  ChangeDialog,
  CheckboxField,
  type Column,
  EmptyState,
  Properties,
  QueryView,
  SettingName,
  Table,
  TextField,
  TextWithCode,
  useTarget,
} from "../../components/index.ts";
import type { ViewProps } from "../../routing/links.ts";
import { useUrlFlag } from "../../routing/location.ts";
import { formatBytes, formatDuration, unknownValue } from "../../text/format.ts";
import type { TopicDialogProps } from "./delete-records-dialog.tsx";
import { TopicPage } from "./topic-page.tsx";

interface Edit {
  readonly entry: ConfigEntry;
  readonly isReset: boolean;
}

export function TopicConfigsPage({ topic }: ViewProps<"topicConfigs">) {
  const query = useQuery("topics.configs", { topic }, { refreshMs: 15_000 });
  const [onlyOverrides, setOnlyOverrides] = useUrlFlag("overrides");
  const [edit, setEdit] = useState<Edit | null>(null);
  const props = { topic, target: useTarget([topic]), onClose: () => setEdit(null) };
  const toolbar = (
    <CheckboxField
      label="Only those set on this topic"
      value={onlyOverrides}
      onChange={setOnlyOverrides}
    />
  );
  return (
    <TopicPage topic={topic}>
      <Card flush>
        <QueryView query={query}>
          {(entries) => (
            <Table
              label="Configs"
              rows={[
                ...entries.filter(isOverride),
                ...entries.filter((entry) => !onlyOverrides && !isOverride(entry)),
              ]}
              columns={columnsOf(setEdit)}
              rowKey={({ key }) => key}
              filterBy={({ key }) => key}
              toolbar={toolbar}
              empty={<EmptyState title="This topic uses only defaults" />}
              wrap
            />
          )}
        </QueryView>
      </Card>
      {edit && <ConfigDialog {...props} {...edit} />}
    </TopicPage>
  );
}

const sourceLabels: Readonly<Record<string, string>> = {
  topic: "This topic",
  broker: "Broker",
  cluster: "All brokers",
  static: "Server config",
  default: "Default",
};

function columnsOf(onEdit: (edit: Edit) => void): Column<ConfigEntry>[] {
  const nameCell = ({ key, documentation }: ConfigEntry) => (
    <>
      <p>
        <SettingName name={key} />
      </p>
      <p class="muted small topics-documentation">
        <TextWithCode text={documentation} />
      </p>
    </>
  );
  const sourceCell = (entry: ConfigEntry) => (
    <Badge tone={isOverride(entry) ? "info" : "neutral"}>
      {sourceLabels[entry.source] ?? entry.source}
    </Badge>
  );
  const rowActions = actionsColumn<ConfigEntry>([
    {
      icon: RotateCcw,
      label: ({ key }) => `Reset ${key}`,
      onClick: (entry) => onEdit({ entry, isReset: true }),
      appliesTo: isOverride,
    },
    {
      icon: Pencil,
      label: ({ key }) => `Edit ${key}`,
      onClick: (entry) => onEdit({ entry, isReset: false }),
    },
  ]);
  return [
    { id: "name", header: "Name", sortBy: ({ key }) => key, cell: nameCell },
    { id: "value", header: "Value", width: 120, cell: (entry) => configValue(entry, entry.value) },
    { id: "default", header: "Default", width: 120, optional: true, cell: defaultValue },
    { id: "source", header: "Source", width: 116, optional: true, cell: sourceCell },
    rowActions,
  ];
}

/** These configs can make the brokers delete records that they would have kept. */
const retentionConfigs = ["retention.ms", "retention.bytes", "cleanup.policy"];

function ConfigDialog({ topic, target, entry, isReset, onClose }: Edit & TopicDialogProps) {
  const { key } = entry;
  const [text, setText] = useState(entry.value ?? "");
  const value = text.trim();
  const converted = inUnitOfSetting(key, value);
  const loss =
    "The brokers will permanently delete the records that the new value does not retain.";
  return (
    <ChangeDialog
      title={`${isReset ? "Reset" : "Edit"} ${key}`}
      action={isReset ? "Reset to default" : "Save"}
      endpoint="topics.setConfig"
      target={target}
      input={{ topic, key, value: isReset ? null : value }}
      command={cli(
        "topic alter",
        [topic],
        isReset ? { "reset-config": key } : { config: `${key}=${value}` },
      )}
      warning={retentionConfigs.includes(key) ? loss : undefined}
      success={(isChanged) => {
        if (isChanged) return `${isReset ? "Reset" : "Changed"} ${key} of "${topic}".`;
        return { unchanged: `"${topic}" already had ${isReset ? "the default" : "this value"}.` };
      }}
      onClose={onClose}
    >
      <p class="muted">
        <TextWithCode text={entry.documentation} />
      </p>
      <Properties
        items={{ Current: configValue(entry, entry.value), Default: defaultValue(entry) }}
      />
      {!isReset && (
        <TextField
          label="New value"
          value={text}
          onChange={setText}
          hint={typeof converted === "string" ? readableAmount(key, converted) : converted.mistake}
          suggestions={entry.type === "boolean" ? ["true", "false"] : []}
          mono
        />
      )}
    </ChangeDialog>
  );
}

function isOverride({ source }: ConfigEntry): boolean {
  return source === "topic";
}

/** Shows the value that applies if the topic does not set its own. */
function defaultValue(entry: ConfigEntry) {
  if (!isOverride(entry)) return configValue(entry, entry.value);
  // Kafka reports no default for some configs that a topic overrides, such as retention.ms.
  if (entry.overriddenValue === undefined) return unknownValue;
  return configValue(entry, entry.overriddenValue);
}

/** `meaning` replaces the readable amount where the number alone would mislead. */
function configValue({ key, meaning }: { key: string; meaning?: string }, value: string | null) {
  if (!value) return <span class="muted">Empty</span>;
  if (value === largestLong) return <span title={value}>No limit</span>;
  return (
    <>
      <p class="mono">{value}</p>
      <p class="muted small">{meaning ?? readableAmount(key, value)}</p>
    </>
  );
}

const largestLong = "9223372036854775807";

/** Returns `7 d` or `1.07 GB` for a large number of milliseconds or bytes, and otherwise null. */
function readableAmount(key: string, value: string): string | null {
  if (!/^\d{4,15}$/.test(value)) return null;
  if (key.endsWith(".ms")) return formatDuration(Number(value));
  return key.endsWith(".bytes") ? formatBytes(Number(value)) : null;
}
