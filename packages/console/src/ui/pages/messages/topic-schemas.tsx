// A record without the topic's schema stops its consumers, so writing one takes a confirmation.
import { useEffect, useState } from "preact/hooks";
import type { Side } from "../../../api/messages/model.ts";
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
    return framed ? { id: framed.schemaId, warning } : {};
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

/** Asks for a confirmation if the `plain` sides, which have no schema id, may need one. */
export function useSchemaConfirmation(
  schemas: TopicSchemas,
  { topic, plain }: { topic: string; plain: readonly Side[] },
) {
  const affected = plain.filter((side) => schemas[side].warning !== undefined);
  const warning = [...new Set(affected.map((side) => schemas[side].warning))].join(" ");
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
      <p>A record without it stops the consumers that expect it.</p>
      <CheckboxField
        label="Write without the schema"
        value={confirmed === subject}
        onChange={(isOn) => setConfirmed(isOn ? subject : null)}
      />
    </Notice>
  );
  const isConfirmed = confirmed === subject;
  const flagOf = (side: Side) => isConfirmed && affected.includes(side) && "none";
  return { notice, flagOf, isAllowed: affected.length === 0 || isConfirmed };
}
