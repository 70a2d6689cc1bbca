import { Plus, X } from "lucide-preact";
import { useState } from "preact/hooks";
import type { Field, Message } from "../../../api/messages/model.ts";
import type { Input, Output } from "../../client/calls.ts";
import { useDebounced, useQuery } from "../../client/hooks.ts";
import {
  Button,
  ChangeDialog,
  ErrorNotice,
  FieldRow,
  Notice,
  SelectField,
  TextField,
} from "../../components/index.ts";
import { cli, pipe, withInput } from "../../text/cli.ts";
import { type Content, ContentField, type Draft } from "./content-field.tsx";
import { useRecipients } from "./recipients.tsx";
import { sides, useContent, useSchemaConfirmation, useTopicSchemas } from "./topic-schemas.tsx";
import { encodingLabels, optionsOf } from "./url-state.ts";

export interface DialogHandlers {
  readonly onDone: () => void;
  readonly onClose: () => void;
}

const valueEncodings = { ...encodingLabels, none: "Null (tombstone)" };
const headerEncodings = optionsOf<Content["encoding"]>({ text: "Text", hex: "Hex", none: "Null" });

/** Produces a new record, or an edited copy of `original`. */
export function ProduceDialog(props: DialogHandlers & { topic: string; original?: Message }) {
  const { original } = props;
  const { destination, fields } = useDestination(props.topic);
  const { topic } = destination;
  const { draft, key, value, setHeaders, confirmation } = useDraft(topic, original);
  const current = JSON.stringify(key.isLoading || value.isLoading ? null : draft);
  const settled = useDebounced(current);
  const checked = JSON.parse(settled) as Draft | null;
  const encoded = useQuery("messages.encode", checked, { refreshMs: null });
  const isReady = settled === current && encoded.data !== undefined && confirmation.isAllowed;
  const produce = cli("produce", [destination.topic], {
    input: "jsonl",
    partition: destination.partition,
    "key-schema": confirmation.flagOf("key"),
    "value-schema": confirmation.flagOf("value"),
  });
  return (
    <ChangeDialog
      title={original ? "Edit and resend" : "Produce a record"}
      action="Produce"
      endpoint="messages.produce"
      input={isReady ? { ...destination, draft } : null}
      command={encoded.data ? withInput(encoded.data.jsonLine, produce) : produce}
      warning={
        draft.value.encoding === "none"
          ? "A tombstone deletes its key from a compacted topic."
          : undefined
      }
      success={describeStored}
      onDone={props.onDone}
      onClose={props.onClose}
      wide
    >
      <ContentField
        label="Key"
        topic={topic}
        content={key.content}
        encodings={encodingLabels}
        onChange={key.edit}
      />
      <ContentField
        label="Value"
        topic={topic}
        content={draft.value}
        encodings={valueEncodings}
        onChange={value.edit}
      />
      {confirmation.notice}
      <HeaderFields headers={draft.headers} onChange={setHeaders} />
      {fields}
      <ErrorNotice error={encoded.error ?? value.error ?? key.error} />
    </ChangeDialog>
  );
}

function useDraft(topic: string, original: Message | undefined) {
  const [initial] = useState(() => original && draftOf(original));
  const schemas = useTopicSchemas(topic);
  const key = useContent(schemas.key, initial?.key);
  const value = useContent(schemas.value, initial?.value);
  const [headers, setHeaders] = useState(initial?.headers ?? []);
  // An empty text field means no key, unless the original record's key was empty.
  const { encoding, text } = key.content;
  const hasKey = encoding !== "text" || text !== "" || original?.key?.sizeBytes === 0;
  const draft: Draft = {
    key: hasKey ? key.content : contentOf(null),
    value: value.content,
    headers,
  };
  const plain = sides.filter((side) => !["schema", "none"].includes(draft[side].encoding));
  const confirmation = useSchemaConfirmation(schemas, { topic, plain });
  return { draft, key, value, setHeaders, confirmation };
}

/** Copies a record's exact bytes. A dead letter goes to its origin, without its failure. */
export function ResendDialog(
  props: DialogHandlers & {
    source: Input<"messages.resend">["source"];
    original: Message;
    letter?: Output<"messages.deadLetter">["copy"];
  },
) {
  const { source, original, letter } = props;
  const initial = letter ?? source;
  const { destination, fields } = useDestination(initial.topic, initial.partition);
  const { topic } = destination;
  const plain = sides.filter((side) => original[side] !== null && !original[side]?.hasSchemaId);
  const confirmation = useSchemaConfirmation(useTopicSchemas(topic), { topic, plain });
  const { allGroups, isConfirmed, fieldsFor } = useRecipients();
  const isRefused = letter?.isCompacted === true && letter.topic === topic;
  const isOrigin = letter?.topic === topic && letter.partition === destination.partition;
  const group = isOrigin && !isRefused ? letter.group : null;
  const idleGroups = (group !== null && letter?.idleGroups) || [];
  const recipient = allGroups ? null : group;
  const isReady = confirmation.isAllowed && !isRefused && isConfirmed(idleGroups);
  const produce = cli("produce", [destination.topic], {
    input: "jsonl",
    "new-timestamp": !letter,
    "key-schema": confirmation.flagOf("key"),
    "value-schema": confirmation.flagOf("value"),
    partition: destination.partition,
  });
  const command = letter ? withInput(letter.jsonLine, produce) : pipe(consumeOne(source), produce);
  return (
    <ChangeDialog
      title={letter ? "Resend the dead letter" : "Resend the record"}
      action="Resend"
      endpoint="messages.resend"
      input={isReady ? { ...destination, source, isDeadLetter: Boolean(letter), allGroups } : null}
      // No command sends a single copy to one group.
      command={recipient === null ? command : []}
      success={describeStored}
      onDone={props.onDone}
      onClose={props.onClose}
    >
      {letter ? (
        <LetterExplanation group={recipient} isRefused={isRefused} />
      ) : (
        <p>
          This appends a record with exactly the same key, value and headers, and the current time.
          Every consumer of the topic will receive it.
        </p>
      )}
      {fields}
      {group !== null && fieldsFor(idleGroups)}
      {confirmation.notice}
    </ChangeDialog>
  );
}

function consumeOne(source: Input<"messages.resend">["source"]) {
  return cli("consume", [source.topic], {
    partition: source.partition,
    from: source.offset,
    count: 1,
    isolation: source.isolation === "read_uncommitted" && source.isolation,
    decode: "never",
    output: "jsonl",
  });
}

function LetterExplanation({ group, isRefused }: { group: string | null; isRefused: boolean }) {
  if (isRefused) {
    return (
      <Notice tone="warning">
        This topic is compacted, so a copy would replace the newer value of its key, or bring back a
        deleted key. Choose another topic, or use Edit and resend to set the value.
      </Notice>
    );
  }
  return (
    <p>
      This sends the record back without the headers that describe its failure.{" "}
      {group === null ? (
        "Every group of the topic will receive it."
      ) : (
        <>
          It is for the group <code>{group}</code>, and the SDK's other groups pass over it.
        </>
      )}{" "}
      The dead letter stays, so a later redrive can send it again.
    </p>
  );
}

function describeStored({ topic, partition, offset }: Output<"messages.produce">): string {
  return `Stored at offset ${offset} of ${topic}-${partition}.`;
}

function useDestination(initialTopic: string, initialPartition?: number) {
  const [topic, setTopic] = useState(initialTopic);
  const [partition, setPartition] = useState(String(initialPartition ?? ""));
  const fields = (
    <FieldRow>
      <TextField label="Topic" value={topic} onChange={setTopic} required mono />
      <TextField
        label="Partition"
        type="number"
        min={0}
        placeholder="Chosen by the key"
        value={partition}
        onChange={setPartition}
      />
    </FieldRow>
  );
  return {
    destination: { topic, partition: partition === "" ? undefined : Number(partition) },
    fields,
  };
}

function HeaderFields(props: {
  headers: Draft["headers"];
  onChange: (headers: Draft["headers"]) => void;
}) {
  const { headers, onChange } = props;
  const add = () => onChange([...headers, { name: "", value: { encoding: "text", text: "" } }]);
  return (
    <div class="stack">
      {headers.map(({ name, value }, index) => {
        const label = `Header ${index + 1}`;
        const set = (changes: object) => onChange(headers.with(index, { name, value, ...changes }));
        return (
          <div class="messages-header-fields" key={index}>
            <TextField
              label={`${label} name`}
              hideLabel
              placeholder="Name"
              mono
              value={name}
              onChange={(text) => set({ name: text })}
            />
            <TextField
              label={`${label} value`}
              hideLabel
              placeholder="Value"
              mono
              value={value.text}
              disabled={value.encoding === "none"}
              onChange={(text) => set({ value: { ...value, text } })}
            />
            <SelectField
              label={`${label} format`}
              hideLabel
              value={value.encoding}
              options={headerEncodings}
              onChange={(encoding) => set({ value: { ...value, encoding } })}
            />
            <Button
              variant="ghost"
              icon={X}
              label={`Remove ${label.toLowerCase()}`}
              onClick={() => onChange(headers.toSpliced(index, 1))}
            />
          </div>
        );
      })}
      <div>
        <Button small icon={Plus} onClick={add}>
          Add header
        </Button>
      </div>
    </div>
  );
}

/** Converts a record that was loaded completely and with the automatic decoders. */
function draftOf(message: Message): Draft {
  // Encoding puts the schema's id into the key or value, which such a header would contradict.
  const obsolete = (["key", "value"] as const)
    .filter((side) => message[side]?.schemaId !== undefined)
    .map((side) => `__${side}_schema_id`);
  const headers = message.headers
    .filter(({ name }) => !obsolete.includes(name))
    .map(({ name, value }) => {
      return {
        name,
        value: contentOf(value?.format === "json" ? { ...value, format: "text" } : value),
      };
    });
  return { key: contentOf(message.key), value: contentOf(message.value), headers };
}

function contentOf(field: Field | null): Content {
  if (field === null) return { encoding: "none", text: "" };
  const { format, text, schemaId } = field;
  if (format === "text" || format === "json" || format === "hex") return { encoding: format, text };
  if (format === "integer") return { encoding: field.sizeBytes === 4 ? "int32" : "int64", text };
  return { encoding: "schema", text, schemaId };
}
