// A record without the topic's schema stops its consumers, so writing one takes a confirmation.
import { useEffect, useState } from "preact/hooks";
import type { Side } from "../../../api/messages/model.ts";
import type { Input } from "../../client/calls.ts";
import { hasSchemaRegistry } from "../../client/features.ts";
import { useDebounced, useQuery } from "../../client/hooks.ts";
import { CheckboxField, Notice } from "../../components/index.ts";
import { currentMatch } from "../../routing/location.ts";
import type { Content } from "./content-field.tsx";
import { shownMessages } from "./shown-messages.ts";

export const sides = ["key", "value"] as const;

const stillLoading = "The topic's schema is still loading.";
/** A lookup usually ends within this time, and a warning about it would only flash. */
const usualLookupMs = 1000;

/** What is known about the schema of a topic's keys or values. */
interface TopicSchema {
  readonly id?: number | undefined;
  /** Why data without a schema may be wrong. It is absent only if the topic has none. */
  readonly warning?: string;
}

type TopicSchemas = Readonly<Record<Side, TopicSchema>>;

/** Looks up the schemas of the topic that the user has typed. */
export function useTopicSchemas(topic: string): TopicSchemas {
  const isSettled = useDebounced(topic) === topic;
  const input = isSettled && hasSchemaRegistry() ? { topic } : null;
  const { data, error } = useQuery("schemas.ofTopic", input, { refreshMs: null });
  const shown = currentMatch.value?.props["topic"] === topic ? shownMessages.value : [];
  const schemaOf = (side: Side): TopicSchema => {
    const warning = `The ${side}s of this topic have a schema.`;
    if (data?.[side]) return { id: data[side].id, warning };
    if (error) return { warning: `The topic's schema cannot be looked up: ${error.message}` };
    if (!data && hasSchemaRegistry()) return { warning: stillLoading };
    // The records reveal a schema whose subject has another name, or is in another registry.
    const framed = shown.find((each) => each[side]?.hasSchemaId)?.[side];
    // Among many 64-bit keys, a schema may decode a few by chance.
    const hasNumbers = shown.some((each) => each[side]?.format === "integer");
    return framed && !hasNumbers ? { id: framed.schemaId, warning } : {};
  };
  return { key: schemaOf("key"), value: schemaOf("value") };
}

/**
 * Keeps a key or value. Whatever the user has not changed follows the topic's schema.
 * An `initial` of null is an original that is too long to edit, and is kept until it is replaced.
 */
export function useContent(
  { id }: TopicSchema,
  use: { topic: string; side: Side },
  initial: Content | null | undefined,
) {
  const [edits, setEdits] = useState<Partial<Content>>(initial ?? {});
  const { encoding = id === undefined ? "text" : "schema", schemaId = id, messageName } = edits;
  const isKept = initial === null && edits.text === undefined;
  const input =
    isKept || schemaId === undefined || edits.text !== undefined
      ? null
      : { ...use, schemaId, messageName };
  const sample = useQuery("messages.sample", input, { refreshMs: null });
  const content: Content = {
    encoding,
    schemaId,
    messageName,
    text: edits.text ?? sample.data ?? "",
  };
  return {
    content,
    isKept,
    isLoading: encoding === "schema" && input !== null && sample.data === undefined,
    error: sample.error,
    edit: (changes: Partial<Content>) => setEdits((old) => ({ ...old, ...changes })),
  };
}

interface Written {
  readonly topic: string;
  /** The sides that have no schema id. */
  readonly plain: readonly Side[];
  /** The record, or null while it is being typed. */
  readonly record: Input<"messages.misfits"> | null;
}

/** Asks for a confirmation if a record lacks the topic's schema, or has another. */
export function useSchemaConfirmation(schemas: TopicSchemas, { topic, plain, record }: Written) {
  const unchecked = sides.filter((side) => schemas[side].warning && !plain.includes(side));
  const isKnown = schemas.key.warning !== stillLoading;
  const needsCheck = unchecked.length > 0 && hasSchemaRegistry();
  const input = needsCheck && isKnown ? record : null;
  const { data: misfits, error } = useQuery("messages.misfits", input, { refreshMs: null });
  const warningOf = (side: Side) => {
    if (!unchecked.includes(side)) return schemas[side].warning;
    if (error) return `The record cannot be compared with the topic's schema: ${error.message}`;
    return misfits?.includes(side) && `The ${side} does not fit any version of ${topic}-${side}.`;
  };
  const isChecked = !needsCheck || misfits !== undefined || Boolean(error);
  const affected = sides.filter((side) => warningOf(side));
  const warning = [...new Set(affected.map(warningOf))].join(" ");
  // A confirmation applies only to the warning that the user has seen.
  const subject = `${topic} ${warning}`;
  const [confirmed, setConfirmed] = useState<string | null>(null);
  const [isOverdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(true), usualLookupMs);
    return () => clearTimeout(timer);
  }, []);
  const notice = affected.length > 0 && (isOverdue || warning !== stillLoading) && (
    <Notice tone="warning">
      <p>{warning}</p>
      <p>A record without the topic's schema stops the consumers that expect it.</p>
      <CheckboxField
        label="Write without the schema"
        value={confirmed === subject}
        onChange={(isOn) => setConfirmed(isOn ? subject : null)}
      />
    </Notice>
  );
  const isConfirmed = confirmed === subject;
  const flagOf = (side: Side) => isConfirmed && affected.includes(side) && "none";
  const unconfirmed = affected.length > 0 && !isConfirmed ? "Confirm the warning above." : null;
  const unready = isChecked ? null : "The record has not been compared with the schema yet.";
  return { notice, flagOf, obstacle: unconfirmed ?? unready };
}
