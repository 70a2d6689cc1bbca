import { useComputed } from "@preact/signals";
import { Download, Lock, Plus, Undo2 } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { useAppOfTopic } from "../../client/apps.ts";
import { Button, EmptyState, TopicLayout } from "../../components/index.ts";
import { urlParameter } from "../../routing/location.ts";
import { RecordBrowser } from "./browser.tsx";
import { requestedColumns } from "./columns.tsx";
import { Controls } from "./controls.tsx";
import { ExportDialog } from "./export-dialog.tsx";
import { KeyDialog } from "./key-dialog.tsx";
import { LiveTail } from "./live-tail.tsx";
import "./messages.css";
import { ProduceDialog } from "./produce-dialog.tsx";
import { RecordDialog } from "./record-dialog.tsx";
import { RedriveDialog } from "./redrive-dialog.tsx";
import { shownMessages } from "./shown-messages.ts";
import {
  currentRecord,
  currentStart,
  currentView,
  numberOf,
  openDialog,
  recordId,
} from "./url-state.ts";

/** Browses, tails, searches and produces the records of a topic. */
export function MessagesPage({ topic }: { topic: string }) {
  const app = useAppOfTopic(topic);
  if (app === null || !topic.endsWith("-metadata"))
    return <Messages topic={topic} isWritable={app === null} />;
  return (
    <TopicLayout topic={topic}>
      {app && (
        <EmptyState title="The records are not shown" icon={Lock}>
          They contain the secret with which the app's instances query each other.
        </EmptyState>
      )}
    </TopicLayout>
  );
}

function forgetTopic(): void {
  shownMessages.value = [];
  requestedColumns.value = [];
}

function Messages({ topic, isWritable }: { topic: string; isWritable: boolean }) {
  const [refreshCount, setRefreshCount] = useState(0);
  const refresh = () => setRefreshCount((count) => count + 1);
  const view = { ...currentView(topic), columns: requestedColumns.value };
  const request = { view, start: currentStart(), limit: numberOf("limit") ?? 50 };
  const isLive = urlParameter("live") !== null;
  const record = currentRecord();
  const dialog = urlParameter("dialog");
  const hasDeadLetters = useComputed(() =>
    shownMessages.value.some(({ failure }) => failure),
  ).value;
  useEffect(() => forgetTopic, []);
  const actions = (
    <>
      {hasDeadLetters && (
        <Button icon={Undo2} onClick={() => openDialog("redrive")}>
          Redrive all
        </Button>
      )}
      <Button icon={Download} onClick={() => openDialog("export")}>
        Export
      </Button>
      {isWritable && (
        <Button icon={Plus} variant="primary" onClick={() => openDialog("produce")}>
          Produce
        </Button>
      )}
    </>
  );
  return (
    <TopicLayout topic={topic} actions={actions}>
      <Controls view={view} limit={request.limit} isLive={isLive} onRefresh={refresh} />
      {isLive ? (
        <LiveTail key={JSON.stringify(view)} view={view} />
      ) : (
        <RecordBrowser key={JSON.stringify([request, refreshCount])} request={request} />
      )}
      {record && (
        <RecordDialog key={recordId(record)} view={view} address={record} onProduced={refresh} />
      )}
      {dialog === "produce" && isWritable && (
        <ProduceDialog topic={topic} onDone={refresh} onClose={() => openDialog(null)} />
      )}
      {dialog === "key" && <KeyDialog view={view} />}
      {dialog === "export" && <ExportDialog request={request} />}
      {dialog === "redrive" && <RedriveDialog view={view} />}
    </TopicLayout>
  );
}
