import { cli } from "@sordini/base/commands";
import { useState } from "preact/hooks";
import type { Input, Output } from "../../client/calls.ts";
import { useDebounced, useQuery } from "../../client/hooks.ts";
import {
  ChangeDialog,
  CheckboxField,
  Notice,
  QueryView,
  NameField,
} from "../../components/index.ts";
import { formatCount } from "../../text/format.ts";
import { useRecipients } from "./recipients.tsx";
import { useMessagesTarget } from "./shown-messages.ts";
import { openDialog, type View } from "./url-state.ts";

type Summary = Output<"messages.redrive">;
type Unmatched = Input<"messages.redrive">["unmatched"];

/** Previews and starts a redrive, which sends dead letters back to their original topics. */
export function RedriveDialog({ view }: { view: View }) {
  const { topic, search, filter, key, partitions, from } = view;
  const isFiltered = [search, filter, key, partitions, from].some((each) => each !== undefined);
  const [typed, setTyped] = useState("");
  const settled = useDebounced(typed);
  const to = settled || undefined;
  const { allGroups, isConfirmed, fieldsFor } = useRecipients();
  const [unmatched, setUnmatched] = useState<Unmatched>();
  const source = { topic, to, allGroups, unmatched };
  const plan = useQuery("messages.planRedrive", source, { refreshMs: null });
  const unmatchedCount = plan.data?.unmatched ?? 0;
  const isUndecided = unmatchedCount > 0 && unmatched === undefined;
  // A plan fails at a letter that lacks its record, and only skipping gets past that.
  const needsSkip = plan.error?.message.includes("--skip-unmatched") === true;
  const offersChoice = unmatchedCount > 0 || unmatched !== undefined || needsSkip;
  const idleGroups = plan.data?.idleGroups ?? [];
  const allowedTopics = plan.data?.destinations.map((each) => each.topic) ?? [];
  // The command needs a destination even if it sends nothing. No letter returns to its own topic.
  const allow = allowedTopics.length > 0 ? allowedTopics : [plan.data ? topic : "TOPIC"];
  const confirm = () => {
    if (typed !== settled || plan.data === undefined) return "This needs a preview first.";
    if (allowedTopics.length === 0 && unmatchedCount === 0) return "There is nothing to send.";
    if (isUndecided || !isConfirmed(idleGroups)) return "Resolve the warning above.";
    return { ...source, allowedTopics };
  };
  return (
    <ChangeDialog
      title="Redrive all dead letters"
      action="Redrive all"
      endpoint="messages.redrive"
      target={useMessagesTarget([topic, to ?? topic, ...allowedTopics])}
      input={confirm()}
      command={cli("topic redrive", [topic], {
        to,
        allow: to === undefined && allow,
        "all-groups": allGroups,
        "skip-unmatched": unmatched === "skip",
        yes: unmatched === "allGroups",
      })}
      success={describeResult}
      onClose={() => openDialog(null)}
    >
      {isFiltered && (
        <Notice tone="warning">
          <strong>Your filter does not apply here.</strong> To send only some dead letters, open
          each one and choose Resend.
        </Notice>
      )}
      <p>
        This copies all dead letters in this topic back to their original topics, without the
        headers that describe the failure. The SDK's consumers pass over a copy that is for another
        group. Other clients receive every copy.
      </p>
      <NameField
        label="Send to"
        placeholder="The topic in each record's headers"
        value={typed}
        onChange={setTyped}
        mono
      />
      {to === undefined && fieldsFor(idleGroups)}
      {offersChoice && (
        <UnmatchedChoice count={unmatchedCount} value={unmatched} onChange={setUnmatched} />
      )}
      <QueryView query={plan}>{(summary) => <Preview plan={summary} />}</QueryView>
    </ChangeDialog>
  );
}

function UnmatchedChoice(props: {
  count: number;
  value: Unmatched;
  onChange: (value: Unmatched) => void;
}) {
  const { count, value, onChange } = props;
  const checkbox = (choice: Unmatched, label: string) => (
    <CheckboxField
      label={label}
      value={value === choice}
      onChange={(isChecked) => onChange(isChecked ? choice : undefined)}
    />
  );
  const skip = checkbox("skip", "Skip unmatched letters for good");
  if (count === 0 && value !== "allGroups") return skip;
  return (
    <Notice tone="warning">
      <p>
        This topic has {formatCount(count, "unmatched dead letter")}. Such a letter names no group,
        or its original differs, is gone or may not be read. Choose what happens to them.
      </p>
      {checkbox("allGroups", "Send unmatched letters to all groups")}
      {skip}
    </Notice>
  );
}

function Preview({ plan }: { plan: Output<"messages.planRedrive"> }) {
  const { recipients, skipped, isComplete, group } = plan;
  const atLeast = isComplete ? "" : "At least ";
  return (
    <>
      <Notice>
        {recipients.length === 0 && "There are no new dead letters to send."}
        {recipients.map(({ topic, count, group: name }) => (
          <p key={`${topic} ${name}`}>
            {atLeast}
            <strong>{formatCount(count, "dead letter")}</strong> will go to <code>{topic}</code>,
            for{" "}
            {name === null ? (
              "all groups"
            ) : (
              <>
                the group <code>{name}</code>
              </>
            )}
            .
          </p>
        ))}
        {recipients.length > 0 && <p>Dead letters that arrive before you confirm go too.</p>}
      </Notice>
      {skipped > 0 && (
        <Notice tone="warning">
          {atLeast}
          {formatCount(skipped, "record")} will be skipped, now and in later runs, because no header
          from Sordini, Kafka Connect or Spring names the original topic, or because that topic is
          internal.
        </Notice>
      )}
      <p class="muted">
        <strong>It is safe to run this twice, or after an interruption.</strong> The group{" "}
        <code>{group}</code> stores the progress in the same transactions as the copies, so each
        dead letter is committed once. Only consumers that read uncommitted records can see one
        twice. Nothing is deleted; to send everything again, delete that group.
      </p>
    </>
  );
}

function describeResult({ destinations, isComplete }: Summary): string {
  const count = destinations.reduce((sum, each) => sum + each.count, 0);
  const rest = isComplete ? "" : " The time limit was reached, so redrive again to continue.";
  return `Sent ${formatCount(count, "dead letter")}.${rest}`;
}
