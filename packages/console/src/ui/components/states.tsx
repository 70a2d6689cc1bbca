import { CircleAlert, Inbox, Lock, type LucideIcon, SearchX, WifiOff } from "lucide-preact";
import { type ComponentChildren, createContext } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import type { Query } from "../client/hooks.ts";
import type { ApiError } from "../client/http.ts";
import { isLive, lostQuorum, nowMs } from "../client/liveness.ts";
import { formatAge } from "../text/format.ts";
import { Button } from "./button.tsx";
import { Notice } from "./display.tsx";
import "./states.css";

const slowFromMs = 5000;
const ReceivedAt = createContext<number | undefined>(undefined);

export interface QueryViewProps<Data> {
  readonly query: Query<Data>;
  readonly children: (data: Data) => ComponentChildren;
}

/** Shows a query's data, or else that it is loading, or why it failed. */
export function QueryView<Data>({ query, children }: QueryViewProps<Data>) {
  const { data, error, refresh } = query;
  if (data === undefined)
    return error ? <ErrorState error={error} onRetry={refresh} /> : <Waiting />;
  return <ReceivedAt.Provider value={query.receivedAtMs}>{children(data)}</ReceivedAt.Provider>;
}

/** Shows an age from the data of the enclosing `QueryView`. It grows while that is out of date. */
export function Age({ ms }: { ms: number | null | undefined }) {
  const receivedAtMs = useContext(ReceivedAt);
  const elapsedMs = isLive.value || !receivedAtMs ? 0 : Math.max(0, nowMs.value - receivedAtMs);
  return <>{formatAge((ms ?? NaN) + elapsedMs)}</>;
}

export interface EmptyStateProps {
  readonly title: string;
  readonly icon?: LucideIcon;
  /** A sentence that says what makes items appear here. */
  readonly children?: ComponentChildren;
  readonly action?: ComponentChildren;
}

export function EmptyState({ title, icon: Icon = Inbox, children, action }: EmptyStateProps) {
  return (
    <div class="empty-state">
      <div class="empty-state-icon">
        <Icon />
      </div>
      <p class="empty-state-title">{title}</p>
      {children && <p class="muted">{children}</p>}
      {action && <div class="row">{action}</div>}
    </div>
  );
}

/** Takes the place of the data that a failed request should have returned. */
export function ErrorState({ error, onRetry }: { error: ApiError; onRetry?: () => void }) {
  const { title, icon, canRetry } = appearanceOf(error);
  // Without a quorum, the error itself names only the broker that happened to get the request.
  const cause = error.isTemporary && !error.isDisconnected ? lostQuorum.value?.cause : undefined;
  const action = canRetry && onRetry && <Button onClick={onRetry}>Retry</Button>;
  return (
    <div role="status">
      <EmptyState title={title} icon={icon} action={action}>
        {cause ?? error.message}
      </EmptyState>
    </div>
  );
}

function appearanceOf({ status, isDisconnected }: ApiError) {
  if (status === 403) return { title: "You lack permission", icon: Lock, canRetry: true };
  if (status === 404) return { title: "Not found", icon: SearchX, canRetry: false };
  if (isDisconnected) return { title: "Waiting for the node", icon: WifiOff, canRetry: false };
  return { title: "The request failed", icon: CircleAlert, canRetry: true };
}

/** Shows why an action failed, next to the control that started it. */
export function ErrorNotice({ error }: { error: ApiError | null }) {
  if (error === null) return null;
  return (
    <Notice tone="danger">
      {error.status === 403 && <strong>You lack permission. </strong>}
      {error.message}
    </Notice>
  );
}

/** Stands for a query's first response, which takes half a minute to fail if a broker is down. */
export function Waiting() {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), slowFromMs);
    return () => clearTimeout(timer);
  }, []);
  return (
    <>
      {isSlow && <Notice>The cluster has not responded yet. A broker may be slow or down.</Notice>}
      <Loading />
    </>
  );
}

/** Appears only after a moment, so that a fast response causes no flicker. */
export function Loading() {
  return (
    <div class="loading" role="status" aria-label="Loading">
      <div />
      <div />
      <div />
    </div>
  );
}
