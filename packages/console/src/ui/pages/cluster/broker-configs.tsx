import { cli } from "@sordini/base/commands";
import type { ConfigEntry } from "@sordini/client";
import { Pencil } from "lucide-preact";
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
  Notice,
  QueryView,
  SegmentedField,
  SettingName,
  Table,
  textColumn,
  TextField,
  TextWithCode,
} from "../../components/index.ts";
import { useUrlFlag } from "../../routing/location.ts";

const sources: Readonly<Record<string, string>> = {
  broker: "This broker",
  cluster: "All brokers",
  static: "Server config",
  default: "Default",
};

const columns: readonly Column<ConfigEntry>[] = [
  {
    ...textColumn<ConfigEntry>("Name", ({ key }) => key),
    cell: ({ key, documentation }) => (
      <span title={documentation.replaceAll("`", "")}>
        <SettingName name={key} />
      </span>
    ),
  },
  textColumn("Value", ({ type, value }) => (type === "password" ? "(hidden)" : value)),
  {
    ...textColumn<ConfigEntry>("Source", ({ source }) => source, { width: 120, optional: true }),
    cell: ({ source }) => (
      <Badge tone={source === "default" ? "neutral" : "info"}>{sources[source] ?? source}</Badge>
    ),
  },
];

/** Lists a broker's configs, and edits the dynamic ones for this broker or for all brokers. */
export function BrokerConfigs({ nodeId }: { nodeId: number }) {
  const query = useQuery("cluster.configs", { nodeId }, { refreshMs: 30_000 });
  const [showsDefaults, setShowsDefaults] = useUrlFlag("defaults");
  const [edited, setEdited] = useState<ConfigEntry | null>(null);
  const rowActions = actionsColumn<ConfigEntry>([
    {
      icon: Pencil,
      label: ({ key }) => `Edit ${key}`,
      onClick: setEdited,
      // A secret cannot be edited here, because the dialog would show it in the command.
      appliesTo: ({ readOnly, type }) => !readOnly && type !== "password",
    },
  ]);
  const toolbar = (
    <CheckboxField label="Show defaults" value={showsDefaults} onChange={setShowsDefaults} />
  );
  return (
    <Card title="Configs" description="Read-only configs and secrets cannot be changed here." flush>
      <QueryView query={query}>
        {(entries) => (
          <Table
            label="Configs"
            rows={entries.filter(({ source }) => showsDefaults || source !== "default")}
            columns={[...columns, rowActions]}
            rowKey={({ key }) => key}
            defaultSort="name"
            filterBy={({ key, value }) => `${key} ${value ?? ""}`}
            toolbar={toolbar}
            wrap
            empty={<EmptyState title="Every config has its default value" />}
          />
        )}
      </QueryView>
      {edited && <EditDialog nodeId={nodeId} entry={edited} onClose={() => setEdited(null)} />}
    </Card>
  );
}

const scopes = [
  { value: "broker", label: "This broker" },
  { value: "cluster", label: "All brokers" },
];

function EditDialog(props: { nodeId: number; entry: ConfigEntry; onClose: () => void }) {
  const { key, source, synonyms, documentation } = props.entry;
  const [scope, setScope] = useState(source === "cluster" ? "cluster" : "broker");
  const [text, setText] = useState(props.entry.value ?? "");
  const [wantsRemoval, setWantsRemoval] = useState(false);
  const hasOverride = synonyms.some((synonym) => synonym.key === key && synonym.source === scope);
  const isRemoval = hasOverride && wantsRemoval;
  const nodeId = scope === "broker" ? props.nodeId : null;
  const command = isRemoval
    ? cli("config delete", [key], { broker: nodeId })
    : cli("config set", [`${key}=${text}`], { broker: nodeId });
  return (
    <ChangeDialog
      title={`Edit ${key}`}
      action="Save"
      endpoint="cluster.setConfig"
      input={{ nodeId, key, value: isRemoval ? null : text }}
      command={command}
      success={(isChanged) =>
        isChanged ? `Changed ${key}.` : { unchanged: `${key} was already set this way.` }
      }
      onClose={props.onClose}
    >
      <TextField
        label="Value"
        value={text}
        onChange={setText}
        hint={documentation && <TextWithCode text={documentation} />}
        disabled={isRemoval}
        mono
      />
      <SegmentedField label="Applies to" options={scopes} value={scope} onChange={setScope} />
      {hasOverride && (
        <CheckboxField label="Remove the override" value={isRemoval} onChange={setWantsRemoval} />
      )}
      {scope === "cluster" && source === "broker" && (
        <Notice>Broker {props.nodeId} has a value of its own, which takes precedence.</Notice>
      )}
    </ChangeDialog>
  );
}
