import "./base.css";
import { render } from "preact";
import { App } from "./app.tsx";
import { takeSecretFromUrl } from "./client/secret.ts";
import { loadSession } from "./client/session.ts";
import { interceptNavigation } from "./routing/location.ts";

takeSecretFromUrl();
// A browser does not load the page again if a pasted URL differs only in its fragment.
addEventListener("hashchange", () => {
  if (takeSecretFromUrl()) void loadSession();
});
interceptNavigation();
render(<App />, document.body);
