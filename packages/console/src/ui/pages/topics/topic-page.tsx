import { cli } from "@sordini/base/commands";
import { Eraser, Trash2 } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useAppOfTopic } from "../../client/apps.ts";
import { useQuery } from "../../client/hooks.ts";
import { Button, ChangeDialog, ErrorNotice, Notice, TopicLayout } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { DeleteRecordsDialog } from "./delete-records-dialog.tsx";
import { useFirstTopicId } from "./first-topic-id.ts";

/** Adds the actions that concern the whole topic to its layout. */
export function TopicPage({ topic, children }: { topic: string; children: ComponentChildren }) {
  const [dialog, setDialog] = useState<"records" | "topic" | null>(null);
  const onClose = () => setDialog(null);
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
      {dialog === "records" && <DeleteRecordsDialog topic={topic} onClose={onClose} />}
      {dialog === "topic" && <DeleteTopicDialog topic={topic} onClose={onClose} />}
    </TopicLayout>
  );
}

function DeleteTopicDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const preview = useQuery("apps.previewDeleteTopic", { topic }, { refreshMs: null });
  const { topicId, idError } = useFirstTopicId(topic);
  const risks = preview.data ?? [];
  const isReady = preview.data !== undefined && topicId !== undefined;
  return (
    <ChangeDialog
      title="Delete the topic"
      action="Delete topic"
      endpoint="topics.delete"
      input={isReady ? { topic, topicId, acceptsRisks: risks.length > 0 } : null}
      command={cli("topic delete", [topic], { yes: risks.length > 0 })}
      warning="This deletes the topic with all of its records, and cannot be undone."
      confirmName={topic}
      success={`Deleted topic "${topic}".`}
      onDone={() => navigate(link("topics"))}
      onClose={onClose}
    >
      <ErrorNotice error={preview.error ?? idError} />
      {risks.map((sentence) => (
        <Notice key={sentence} tone="warning">
          {sentence}
        </Notice>
      ))}
    </ChangeDialog>
  );
}
