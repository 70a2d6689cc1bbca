// These components show keys, values and headers. They only ever create text nodes from them.
import type { ComponentChildren } from "preact";
import type { Failure, Field, Format } from "../../../api/messages/model.ts";
import { Badge, CodeBlock, Notice } from "../../components/index.ts";

export const formatLabels: Readonly<Record<Format, string>> = {
  text: "Text",
  hex: "Hex",
  integer: "Integer",
  json: "JSON",
  avro: "Avro",
  protobuf: "Protobuf",
  "json-schema": "JSON Schema",
};

/** Control, formatting and bidirectional characters, and the stand-ins for invalid bytes. */
const invisible = /([\p{C}\p{Zl}\p{Zp}])/u;
const invisibleExceptLayout = /((?![\n\t])[\p{C}\p{Zl}\p{Zp}])/u;
/** Longer text gets no colors, because an element for each part would make the page slow. */
const coloredPartsMax = 10_000;
const indentationMax = 40;

/** Shows text so that no character in it is hidden, or changes the order of the others. */
export function VisibleText({ text, multiline = false }: { text: string; multiline?: boolean }) {
  const parts = text.split(multiline ? invisibleExceptLayout : invisible);
  const isColored = parts.length <= coloredPartsMax;
  const shown = parts.map((part, index) => {
    if (index % 2 === 0) return part;
    return isColored ? <span class="messages-escape">{escapeOf(part)}</span> : escapeOf(part);
  });
  return <>{isColored ? shown : (shown as string[]).join("")}</>;
}

function escapeOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const hex = (value: number) => value.toString(16).toUpperCase();
  if (code >= 0xdc80 && code <= 0xdcff) return `\\x${hex(code - 0xdc00)}`;
  return { "\n": "\\n", "\r": "\\r", "\t": "\\t" }[character] ?? `U+${hex(code).padStart(4, "0")}`;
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
      {isLabeled && <span class="messages-format">{formatLabels[format]}</span>}
      <bdi class="mono" dir="ltr">
        <VisibleText text={isJson(field) ? text.replaceAll(/[\r\n]\s*/g, " ") : spaced(field)} />
        {field.isTruncated && <span class="muted">…</span>}
      </bdi>
    </>
  );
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
  const isFormatted = isJson(field) && !field.isTruncated;
  return (
    <>
      {field.problem !== undefined && (
        <Notice tone="warning">
          <VisibleText text={field.problem} /> It is shown as {formatLabels[field.format]}.
        </Notice>
      )}
      <CodeBlock label={label} text={field.text}>
        {isFormatted ? <Json text={field.text} /> : <VisibleText text={spaced(field)} multiline />}
      </CodeBlock>
    </>
  );
}

function isJson({ format }: Field): boolean {
  return format !== "text" && format !== "hex" && format !== "integer";
}

function spaced({ format, text }: Field): string {
  return format === "hex" ? text.replaceAll(/..(?=.)/g, "$& ") : text;
}

/** Indents JSON without parsing it, which would round numbers and drop duplicate keys. */
function Json({ text }: { text: string }) {
  const tokens =
    text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:]+/g) ?? [];
  if (tokens.length > coloredPartsMax) return <VisibleText text={text} multiline />;
  let depth = 0;
  const newLine = () => `\n${"  ".repeat(Math.min(depth, indentationMax))}`;
  const layOut = (token: string, index: number): ComponentChildren => {
    if (token === "{" || token === "[") {
      depth++;
      return token + newLine();
    }
    if (token === "}" || token === "]") {
      depth--;
      return newLine() + token;
    }
    if (token === ",") return token + newLine();
    if (token === ":") return ": ";
    const kind = token.startsWith('"') ? "string" : "literal";
    return (
      <bdi dir="ltr" class={`code-${tokens[index + 1] === ":" ? "key" : kind}`}>
        <VisibleText text={token} multiline />
      </bdi>
    );
  };
  return <>{tokens.map(layOut)}</>;
}
