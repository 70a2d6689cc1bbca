import { cli, pipe, withInput } from "@sordini/base/commands";
import type { Message } from "../../../api/messages/model.ts";
import type { Input, Output } from "../../client/calls.ts";
import { ChangeDialog, Notice } from "../../components/index.ts";
import {
  describeAudience,
  describeStored,
  type DialogHandlers,
  useDestination,
} from "./destination.tsx";
import { useRecipients } from "./recipients.tsx";
import { sides, useSchemaConfirmation, useTopicSchemas } from "./topic-schemas.tsx";

/** Copies a record's exact bytes. A dead letter goes to its origin, without its failure. */
export function ResendDialog(
  props: DialogHandlers & {
    source: Input<"messages.resend">["source"];
    original: Message;
    letter?: Output<"messages.deadLetter">["copy"];
  },
) {
  const { source, original, letter } = props;
  const { destination, ...to } = useDestination(letter ?? source).resolve({ hasNewKey: false });
  const { topic } = destination;
  const plain = sides.filter((side) => original[side] !== null && !original[side]?.hasSchemaId);
  const record = { topic, source: { ...source, isDeadLetter: Boolean(letter) } };
  const confirmation = useSchemaConfirmation(useTopicSchemas(topic), { topic, plain, record });
  const { allGroups, isConfirmed, fieldsFor } = useRecipients();
  const isRefused = letter?.isCompacted === true && letter.topic === topic;
  const isOrigin = letter?.topic === topic && letter.partition === destination.partition;
  const group = isOrigin && !isRefused ? letter.group : null;
  const idleGroups = (group !== null && letter?.idleGroups) || [];
  const recipient = allGroups ? null : group;
  const isReturned = letter?.topic === topic && !isRefused;
  const needsAllGroups = isReturned && recipient === null && !allGroups;
  const isReady = !isRefused && !needsAllGroups && isConfirmed(idleGroups);
  const input = { ...destination, source, isDeadLetter: Boolean(letter), allGroups };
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
      target={to.target}
      input={confirmation.obstacle ?? (isReady ? input : "Resolve the warning above.")}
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
          This appends a record with the same key, value and headers, and the current time.{" "}
          {describeAudience(original.headers)}
        </p>
      )}
      {original.headers.some(({ name }) => name.includes("\ufffd")) && (
        <Notice tone="warning">
          If a header's name has invalid UTF-8, U+FFFD replaces those bytes in the copy.
        </Notice>
      )}
      {to.fields}
      {isReturned && fieldsFor(idleGroups)}
      {needsAllGroups && (
        <Notice tone="warning">
          This copy cannot be limited to one group, because its letter names none, its original
          differs or is gone, or it goes to another partition. To send it, choose Send to all
          groups.
        </Notice>
      )}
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
