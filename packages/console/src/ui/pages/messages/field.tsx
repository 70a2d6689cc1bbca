// These components show keys, values and headers. They only ever create text nodes from them.
import { visibleParts } from "@sordini/search/visible";
import type { Failure, Field, Format } from "../../../api/messages/model.ts";
import { Badge, CodeBlock, Notice } from "../../components/index.ts";
import { blockPieces, coloredPartsMax, inlineText } from "./field-text.ts";

export const formatLabels: Readonly<Record<Format, string>> = {
  text: "Text",
  hex: "Hex",
  integer: "Integer",
  json: "JSON",
  avro: "Avro",
  protobuf: "Protobuf",
  "json-schema": "JSON Schema",
};

/** Shows text so that no character in it is hidden, or changes the order of the others. */
export function VisibleText({ text, multiline = false }: { text: string; multiline?: boolean }) {
  const parts = visibleParts(text, { multiline });
  if (parts.length > coloredPartsMax) return <>{parts.join("")}</>;
  const shown = parts.map((part, index) =>
    index % 2 === 0 ? part : <span class="messages-escape">{part}</span>,
  );
  return <>{shown}</>;
}

/** A field on one line. `absent` is the word for null. */
export function InlineField({ field, absent = "null" }: { field: Field | null; absent?: string }) {
  if (field === null) return <Badge>{absent}</Badge>;
  const { format, text, problem } = field;
  if (field.sizeBytes === 0 && text === "") return <Badge>empty</Badge>;
  const isLabeled = format !== "text" && format !== "json";
  return (
    <>
      {problem !== undefined && <Badge tone="warning">not decoded</Badge>}
      {isLabeled && (
        <span class="messages-format">
          {[formatLabels[format], typeOf(field)].filter(Boolean).join(" ")}
        </span>
      )}
      <bdi class="mono" dir="ltr">
        <VisibleText text={inlineText(field)} />
        {field.isTruncated && <span class="muted">…</span>}
      </bdi>
    </>
  );
}

/** Returns the Protobuf message type without its package. */
export function typeOf(field: Field | null): string | undefined {
  return field?.messageName?.split(".").at(-1);
}

/** Why a dead letter has failed. */
export function Reason({
  failure,
}: {
  failure: Pick<Failure, "error" | "message" | "step" | "stack">;
}) {
  const { error, message, step, stack } = failure;
  const rootCause = stack.match(/(?<=^Caused by: ).*/gm)?.at(-1);
  if (error === "" && message === "") return <span class="muted">No reason was recorded.</span>;
  return (
    <p class="messages-reason">
      <strong>
        <VisibleText text={error.split(".").at(-1) ?? ""} />
      </strong>{" "}
      <VisibleText text={message} multiline />
      {step !== "" && (
        <span class="muted">
          {" "}
          in <VisibleText text={step} />
        </span>
      )}
      {rootCause && (
        <span class="muted">
          {" "}
          (caused by <VisibleText text={rootCause} />)
        </span>
      )}
    </p>
  );
}

/** A field with all of the text that has been loaded. */
export function FieldBlock({ label, field }: { label: string; field: Field }) {
  return (
    <>
      {field.problem !== undefined && (
        <Notice tone="warning">
          <VisibleText text={field.problem} /> It is shown as {formatLabels[field.format]}.
        </Notice>
      )}
      <CodeBlock label={label} text={field.text}>
        {blockPieces(field).map(({ text, kind }) => {
          const shown = <VisibleText text={text} multiline />;
          return kind === null ? (
            shown
          ) : (
            <bdi dir="ltr" class={`code-${kind}`}>
              {shown}
            </bdi>
          );
        })}
      </CodeBlock>
    </>
  );
}
