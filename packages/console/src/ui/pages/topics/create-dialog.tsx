import { cli } from "@sordini/base/commands";
import { Plus, X } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Input } from "../../client/calls.ts";
import { Button, ChangeDialog, FieldRow, NameField, TextField } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";

type Config = [key: string, value: string];

const commonConfigs = [
  "cleanup.policy",
  "retention.ms",
  "retention.bytes",
  "min.insync.replicas",
  "max.message.bytes",
  "compression.type",
  "segment.bytes",
];

const countField = { type: "number", min: 1, placeholder: "Cluster default" } as const;

export function CreateTopicDialog({ onClose }: { onClose: () => void }) {
  const [name, setName] = useState("");
  const [partitions, setPartitions] = useState("");
  const [replicas, setReplicas] = useState("");
  const [configs, setConfigs] = useState<Config[]>([]);
  const input: Input<"topics.create"> = {
    name,
    configs: configs.map(([key, value]) => [key.trim(), value.trim()]),
  };
  if (partitions !== "") input.partitions = Number(partitions);
  if (replicas !== "") input.replicationFactor = Number(replicas);
  return (
    <ChangeDialog
      title="Create a topic"
      action="Create topic"
      endpoint="topics.create"
      input={input.name === "" ? "Enter a name." : input}
      command={cli("topic create", [input.name || "NAME"], {
        partitions: input.partitions,
        "replication-factor": input.replicationFactor,
        config: input.configs.filter(([key]) => key !== "").map((config) => config.join("=")),
      })}
      success={`Created topic "${input.name}".`}
      onDone={() => navigate(link("topicPartitions", { topic: input.name }))}
      onClose={onClose}
    >
      <NameField
        label="Name"
        value={name}
        onChange={setName}
        hint='Use letters, digits, ".", "_" and "-".'
        mono
        required
      />
      <FieldRow>
        <TextField label="Partitions" value={partitions} onChange={setPartitions} {...countField} />
        <TextField
          label="Replication factor"
          value={replicas}
          onChange={setReplicas}
          {...countField}
        />
      </FieldRow>
      <ConfigFields configs={configs} onChange={setConfigs} />
    </ChangeDialog>
  );
}

function ConfigFields(props: { configs: Config[]; onChange: (configs: Config[]) => void }) {
  const { configs, onChange } = props;
  return (
    <>
      {configs.map(([key, value], index) => (
        <div key={index} class="topics-config-row">
          <TextField
            label={`Key of config ${index + 1}`}
            placeholder="Key"
            value={key}
            onChange={(text) => onChange(configs.with(index, [text, value]))}
            suggestions={commonConfigs}
            hideLabel
            mono
            required
          />
          <TextField
            label={`Value of config ${index + 1}`}
            placeholder={key.endsWith(".ms") ? "Such as 7d" : "Value"}
            value={value}
            onChange={(text) => onChange(configs.with(index, [key, text]))}
            hideLabel
            mono
          />
          <Button
            variant="ghost"
            icon={X}
            label={`Remove config ${index + 1}`}
            onClick={() => onChange(configs.toSpliced(index, 1))}
          />
        </div>
      ))}
      <div>
        <Button small icon={Plus} onClick={() => onChange([...configs, ["", ""]])}>
          Add config
        </Button>
      </div>
    </>
  );
}
