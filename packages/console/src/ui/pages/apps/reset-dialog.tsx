import { cli } from "@sordini/base/commands";
import { CodeBlock, Dialog, Notice } from "../../components/index.ts";

/** A reset parses all of `<app>-metadata`, which has no size limit, so no broker runs it. */
export function ResetAppDialog({ app, onClose }: { app: string; onClose: () => void }) {
  return (
    <Dialog title="Reset the app" onClose={onClose}>
      <p>Stop all instances, and run this command. It deletes the app's state and offsets.</p>
      <CodeBlock label="command" text={cli("streams reset", [app])} />
      <Notice tone="warning">
        This cannot be undone. At its next start, the app reads its sources again with empty state.
        Its sinks are not changed, so their readers get the results a second time.
      </Notice>
    </Dialog>
  );
}
