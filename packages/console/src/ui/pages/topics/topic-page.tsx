import { cli } from "@sordini/base/commands";
import { Eraser, Trash2 } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useAppOfTopic } from "../../client/apps.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  ChangeDialog,
  ErrorNotice,
  Notice,
  TopicLayout,
  useTarget,
} from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { DeleteRecordsDialog, type TopicDialogProps } from "./delete-records-dialog.tsx";

/** Adds the actions that concern the whole topic to its layout. */
export function TopicPage({ topic, children }: { topic: string; children: ComponentChildren }) {
  const [dialog, setDialog] = useState<"records" | "topic" | null>(null);
  const props = { topic, target: useTarget([topic]), onClose: () => setDialog(null) };
  const actions = useAppOfTopic(topic) === null && (
    <>
      <Button icon={Eraser} onClick={() => setDialog("records")}>
        Delete records
      </Button>
      <Button icon={Trash2} onClick={() => setDialog("topic")}>
        Delete topic
      </Button>
    </>
  );
  return (
    <TopicLayout topic={topic} actions={actions}>
      {children}
      {dialog === "records" && <DeleteRecordsDialog {...props} />}
      {dialog === "topic" && <DeleteTopicDialog {...props} />}
    </TopicLayout>
  );
}

function DeleteTopicDialog({ topic, target, onClose }: TopicDialogProps) {
  const preview = useQuery("apps.previewDeleteTopic", { topic }, { refreshMs: null });
  const risks = preview.data ?? [];
  return (
    <ChangeDialog
      title="Delete the topic"
      action="Delete topic"
      endpoint="topics.delete"
      target={target}
      input={
        preview.data ? { topic, acceptsRisks: risks.length > 0 } : "This needs a preview first."
      }
      command={cli("topic delete", [topic], { yes: risks.length > 0 })}
      warning="This deletes the topic with all of its records, and cannot be undone."
      confirmName={topic}
      success={`Deleted topic "${topic}".`}
      onDone={() => navigate(link("topics"))}
      onClose={onClose}
    >
      <ErrorNotice error={preview.error} />
      {risks.map((sentence) => (
        <Notice key={sentence} tone="warning">
          {sentence}
        </Notice>
      ))}
    </ChangeDialog>
  );
}
