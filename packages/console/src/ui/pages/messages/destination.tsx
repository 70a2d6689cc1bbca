import { useState } from "preact/hooks";
import type { Output } from "../../client/calls.ts";
import { useDebounced } from "../../client/hooks.ts";
import { FieldRow, NameField, TextField } from "../../components/index.ts";
import { useMessagesTarget } from "./shown-messages.ts";

export interface DialogHandlers {
  readonly onDone: () => void;
  readonly onClose: () => void;
}

/** Where a record is sent unless the user chooses otherwise. */
export interface Home {
  readonly topic: string;
  readonly partition?: number | undefined;
}

/**
 * Keeps the fields for a topic and a partition. A copy stays in the partition of its original, but
 * in another topic or with another key, that partition means nothing.
 */
export function useDestination(home: Home) {
  const [topic, setTopic] = useState(home.topic);
  const [typed, setTyped] = useState<string | null>(null);
  const settled = useDebounced(topic);
  const identity = useMessagesTarget([settled]);
  const resolve = ({ hasNewKey }: { hasNewKey: boolean }) => {
    const isHome = topic === home.topic && !hasNewKey;
    const partition = typed ?? (isHome ? String(home.partition ?? "") : "");
    const fields = (
      <FieldRow>
        <NameField label="Topic" value={topic} onChange={setTopic} required mono />
        <TextField
          label="Partition"
          type="number"
          min={0}
          placeholder="Chosen by the key"
          value={partition}
          onChange={setTyped}
        />
      </FieldRow>
    );
    return {
      destination: { topic, partition: partition === "" ? undefined : Number(partition) },
      target: settled === topic ? identity : { data: undefined, error: null },
      fields,
    };
  };
  return { topic, resolve };
}

export function describeStored({ topic, partition, offset }: Output<"messages.produce">): string {
  return `Stored at offset ${offset} of ${topic}-${partition}.`;
}

/** Says which groups receive a copy. A redrive marks its own copies for one group. */
export function describeAudience(headers: readonly { readonly name: string }[]): string {
  const mark = "sordini.dead-letter.redriven-for";
  return headers[0]?.name === mark
    ? `While its partition, key and value stay the same, the header ${mark} limits it to one group.`
    : "Every group of the topic will receive it.";
}
