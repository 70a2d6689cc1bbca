import { useState } from "preact/hooks";
import { CheckboxField, Notice } from "../../components/index.ts";

/** Lets the user send copies to all groups, and asks before sending any to an idle group. */
export function useRecipients() {
  const [allGroups, setAllGroups] = useState(false);
  const [confirmed, setConfirmed] = useState<readonly string[]>([]);
  const isConfirmed = (idleGroups: readonly string[]) =>
    allGroups || idleGroups.every((group) => confirmed.includes(group));
  const fieldsFor = (idleGroups: readonly string[]) => (
    <>
      <CheckboxField label="Send to all groups" value={allGroups} onChange={setAllGroups} />
      {!allGroups && idleGroups.length > 0 && (
        <Notice tone="warning">
          {idleGroups.map((group) => (
            <p key={group}>
              The group <code>{group}</code> has no members that you can see. If it has been
              renamed, send to all groups.
            </p>
          ))}
          <CheckboxField
            label="Send anyway"
            value={isConfirmed(idleGroups)}
            onChange={(isChecked) => setConfirmed(isChecked ? idleGroups : [])}
          />
        </Notice>
      )}
    </>
  );
  return { allGroups, isConfirmed, fieldsFor };
}
