import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { type ApiError, toApiError } from "../client/http.ts";
import {
  latestLogin,
  loadSession,
  logIn,
  type Session,
  session,
  sessionError,
} from "../client/session.ts";
import {
  Button,
  ErrorNotice,
  ErrorState,
  Notice,
  SegmentedField,
  TextField,
} from "../components/index.ts";
import { Brand } from "./brand.tsx";

const retryMs = 2000;

const methods = [
  { value: "password", label: "Password" },
  { value: "token", label: "Token" },
] as const;

/**
 * Shows its children once the user is known. When a login ends, they are only hidden, so that the
 * same user continues with what they had typed. Another user starts with a fresh view.
 */
export function RequireLogin({ children }: { children: ComponentChildren }) {
  const error = sessionError.value;
  useEffect(() => void loadSession(), []);
  useEffect(() => {
    if (!error?.isTemporary) return;
    const timer = setTimeout(() => void loadSession(), retryMs);
    return () => clearTimeout(timer);
  }, [error]);

  const current = session.value;
  if (current === null) {
    const retry = () => void loadSession();
    return (
      error && (
        <LoginPage>
          <ErrorState error={error} onRetry={retry} />
        </LoginPage>
      )
    );
  }
  const mustLogIn = current.principal === null;
  return (
    <>
      <div key={latestLogin.value?.principal} hidden={mustLogIn}>
        {latestLogin.value && children}
      </div>
      {mustLogIn && (
        <LoginPage>
          <Login session={current} />
        </LoginPage>
      )}
    </>
  );
}

/** It is modal, because an open dialog of the hidden view would otherwise make it inert. */
function LoginPage({ children }: { children: ComponentChildren }) {
  const element = useRef<HTMLDialogElement>(null);
  const show = () => element.current?.showModal();
  useLayoutEffect(() => {
    const { title } = document;
    document.title = "Log in · Sordini";
    show();
    return () => void (document.title = title);
  }, []);
  return (
    <dialog ref={element} class="login" aria-label="Log in" onClose={show}>
      <Brand />
      <div class="card">{children}</div>
    </dialog>
  );
}

/** Says why a user who was logged in must log in again. */
function describeEndedLogin({ nodeId: earlier }: Session, nodeId: number | undefined): string {
  if (earlier === nodeId) return "Your login has ended. Log in again to continue.";
  return (
    `You logged in at node ${earlier}, but now reach node ${nodeId}. Log in again to continue. ` +
    "If this repeats, turn on sticky sessions in the proxy."
  );
}

function Login({ session: { loginMethods, refusal, nodeId } }: { session: Session }) {
  const offered = methods.filter(({ value }) => loginMethods.includes(value));
  const hasForm = refusal === null && offered.length > 0;
  return (
    <>
      <div>
        <h1>Log in</h1>
        <p class="muted">Use your credentials for this cluster.</p>
      </div>
      {latestLogin.value && <Notice>{describeEndedLogin(latestLogin.value, nodeId)}</Notice>}
      {refusal !== null && <Notice tone="warning">{refusal}</Notice>}
      {hasForm && <LoginForm offered={offered} />}
      {loginMethods.includes("certificate") && (
        <p class="muted small">
          To log in with a client certificate, install it in your browser and reload this page.
        </p>
      )}
    </>
  );
}

function LoginForm({ offered }: { offered: readonly (typeof methods)[number][] }) {
  const [method, setMethod] = useState(offered[0]?.value ?? "password");
  const [username, setUsername] = useState("");
  const [secret, setSecret] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<ApiError | null>(null);
  const usesPassword = method === "password";

  const changeMethod = (chosen: typeof method) => {
    setMethod(chosen);
    setSecret("");
  };
  const submit = async (event: Event) => {
    event.preventDefault();
    setBusy(true);
    setError(null);
    try {
      await logIn(usesPassword ? { username, password: secret } : { token: secret.trim() });
    } catch (thrown) {
      setError(toApiError(thrown));
    }
    setBusy(false);
  };
  return (
    <form class="stack" onSubmit={(event) => void submit(event)} onInput={() => setError(null)}>
      {offered.length > 1 && (
        <SegmentedField label="Method" options={offered} value={method} onChange={changeMethod} />
      )}
      {usesPassword && (
        <TextField
          label="User name"
          value={username}
          onChange={setUsername}
          autocomplete="username"
          required
          autofocus
        />
      )}
      <TextField
        label={usesPassword ? "Password" : "Access token"}
        type="password"
        value={secret}
        onChange={setSecret}
        autocomplete={usesPassword ? "current-password" : "off"}
        required
      />
      <ErrorNotice error={error} />
      <Button type="submit" variant="primary" isBusy={isBusy}>
        Log in
      </Button>
    </form>
  );
}
