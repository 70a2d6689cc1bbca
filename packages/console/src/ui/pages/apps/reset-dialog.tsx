import { useQuery } from "../../client/hooks.ts";
import { ChangeDialog, ErrorNotice } from "../../components/index.ts";
import { link } from "../../routing/links.ts";
import { navigate } from "../../routing/location.ts";
import { cli } from "../../text/cli.ts";
import { formatCount } from "../../text/format.ts";

export function ResetAppDialog({ app, onClose }: { app: string; onClose: () => void }) {
  const { data, error } = useQuery("apps.previewReset", { app }, { refreshMs: 2000 });
  const preview = error === null ? data : undefined;
  return (
    <ChangeDialog
      title="Reset the app"
      action="Reset app"
      endpoint="apps.reset"
      input={preview?.topics.length ? { app } : null}
      command={cli("streams reset", [app], { yes: true })}
      warning={
        "This cannot be undone. At its next start, the app reads its sources again with empty " +
        "state. Its sinks are not changed, so their readers get the results a second time."
      }
      confirmName={app}
      success={`Reset app "${app}". It is listed again when it starts.`}
      onDone={() => navigate(link("apps"))}
      onClose={onClose}
    >
      <ErrorNotice error={error} />
      {preview && (
        <div>
          <p>
            This deletes {formatCount(preview.offsetCount, "committed offset")}, and the state in
            these topics:
          </p>
          <ul class="mono apps-topics">
            {preview.topics.map((topic) => (
              <li key={topic}>{topic}</li>
            ))}
          </ul>
        </div>
      )}
    </ChangeDialog>
  );
}
