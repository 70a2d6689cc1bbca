import { cli, withInput } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Input } from "../../client/calls.ts";
import { useDebounced, useQuery } from "../../client/hooks.ts";
import { ChangeDialog, Dialog, ErrorNotice, Notice, QueryView } from "../../components/index.ts";
import { type Content, ContentField, TooLong } from "./content-field.tsx";
import {
  describeAudience,
  describeStored,
  type DialogHandlers,
  type Home,
  useDestination,
} from "./destination.tsx";
import { editOf, type Form, formOf, type Original, withIndentation } from "./edit.ts";
import { HeaderFields } from "./header-fields.tsx";
import { sides, useContent, useSchemaConfirmation, useTopicSchemas } from "./topic-schemas.tsx";
import { encodingLabels } from "./url-state.ts";

type Source = Input<"messages.editable">;

interface ProduceDialogProps extends DialogHandlers, Home {
  readonly original?: Original & { readonly source: Source };
}

const encodings = { key: encodingLabels, value: { ...encodingLabels, none: "Null (tombstone)" } };
const labels = { key: "Key", value: "Value" } as const;
const editTitle = "Edit and resend";

/** Produces an edited copy of a record, or of the record that a dead letter holds. */
export function EditDialog({ source, ...props }: DialogHandlers & Home & { source: Source }) {
  const query = useQuery("messages.editable", source, { refreshMs: null });
  // The form is compared with the record as it was first loaded, even if a refresh fails.
  const [editable, setEditable] = useState<Original>();
  if (editable) return <ProduceDialog {...props} original={{ ...editable, source }} />;
  if (query.data) setEditable(withIndentation(query.data));
  return (
    <Dialog title={editTitle} onClose={props.onClose} wide>
      <QueryView query={query}>{() => null}</QueryView>
    </Dialog>
  );
}

/** Produces a new record, or an edited copy of `original`. */
export function ProduceDialog(props: ProduceDialogProps) {
  const { original } = props;
  const { form, parts, setHeaders, draft, schemas, plain, destination, ...to } = useForm(props);
  const request = { topic: destination.topic, draft, source: original?.source };
  const current = JSON.stringify(parts.key.isLoading || parts.value.isLoading ? null : request);
  const settled = useDebounced(current);
  const checked = JSON.parse(settled) as typeof request | null;
  const encoded = useQuery("messages.encode", checked, { refreshMs: null });
  const record = encoded.data ? checked : null;
  const confirmation = useSchemaConfirmation(schemas, { topic: destination.topic, plain, record });
  const confirm = () => {
    if (settled !== current || !encoded.data) return "The record has not passed its check yet.";
    return confirmation.obstacle ?? { ...destination, ...request };
  };
  const produce = cli("produce", [destination.topic], {
    input: "jsonl",
    partition: destination.partition,
    "key-schema": confirmation.flagOf("key"),
    "value-schema": confirmation.flagOf("value"),
  });
  const losses = encoded.data?.losses.join(" ");
  return (
    <ChangeDialog
      title={original ? editTitle : "Produce a record"}
      action="Produce"
      endpoint="messages.produce"
      target={to.target}
      input={confirm()}
      command={encoded.data ? withInput(encoded.data.jsonLine, produce) : produce}
      warning={
        form.value?.encoding === "none"
          ? "A tombstone deletes its key from a compacted topic."
          : undefined
      }
      status={
        <>
          <ErrorNotice error={encoded.error ?? parts.value.error ?? parts.key.error} />
          {losses && <Notice tone="warning">{losses}</Notice>}
        </>
      }
      success={describeStored}
      onDone={props.onDone}
      onClose={props.onClose}
      wide
    >
      {original && <Explanation source={original.source} form={form} />}
      {sides.map((side) =>
        form[side] === null ? (
          <TooLong
            key={side}
            label={labels[side]}
            onReplace={() => parts[side].edit({ text: "" })}
          />
        ) : (
          <ContentField
            key={side}
            label={labels[side]}
            topic={destination.topic}
            content={parts[side].content}
            encodings={encodings[side]}
            onChange={parts[side].edit}
          />
        ),
      )}
      {confirmation.notice}
      <HeaderFields headers={form.headers} onChange={setHeaders} />
      {to.fields}
    </ChangeDialog>
  );
}

function Explanation({ source, form }: { source: Source; form: Form }) {
  return (
    <p class="muted">
      This appends a copy. What you do not edit keeps its bytes
      {source.isDeadLetter && ", but the headers that describe the failure are left out"}.{" "}
      {describeAudience(form.headers)}
    </p>
  );
}

const none: Content = { encoding: "none", text: "" };

function useForm({ original, ...home }: ProduceDialogProps) {
  const { topic, resolve } = useDestination(home);
  const schemas = useTopicSchemas(topic);
  const key = useContent(schemas.key, { topic, side: "key" }, original?.key);
  const value = useContent(schemas.value, { topic, side: "value" }, original?.value);
  const [headers, setHeaders] = useState(original ? formOf(original).headers : []);
  // An empty text field means no key, unless the original record's key was empty.
  const isEmpty = (content?: Content | null) => content?.encoding === "text" && content.text === "";
  const typedKey = isEmpty(key.content) && !isEmpty(original?.key) ? none : key.content;
  const form: Form = {
    key: key.isKept ? null : typedKey,
    value: value.isKept ? null : value.content,
    headers,
  };
  const draft = editOf(form, original);
  const choice = resolve({ hasNewKey: draft.key !== undefined });
  const plain = sides.filter((side) => {
    if (draft[side] === undefined && original?.framed.includes(side)) return false;
    return form[side]?.encoding !== "schema" && form[side]?.encoding !== "none";
  });
  return { form, parts: { key, value }, setHeaders, draft, schemas, plain, ...choice };
}
