import { anyText, boolean, integer, listOf } from "./config-types.ts";
import type { ServerSetting } from "./setting-types.ts";

/** The settings of the HTTP listener. */
export const httpSettings: Readonly<Record<string, ServerSetting>> = {
  "sordini.http.listeners": {
    type: anyText("list"),
    defaultValue: "",
    doc:
      "Where the node serves its probes, its metrics, the console and the schema registry, as a " +
      "list of `http://host:port` and `https://host:port`. HTTPS uses the `ssl.*` settings, " +
      "which the prefix `listener.name.http.` overrides. If the list is empty, no HTTP port is " +
      "opened. An entry without a host, such as `http://:8080`, binds all interfaces. Outside " +
      "the image, it binds only loopback if all of the node's other listeners do.",
  },
  "sordini.http.console.enable": {
    type: boolean(),
    defaultValue: "true",
    doc: "Whether a broker serves the web console at `/ui/`, and keeps the history for its charts.",
  },
  "sordini.http.console.cluster.name": {
    type: anyText("string"),
    defaultValue: "",
    doc: "The name on every page of the console, such as `production`. Empty shows the cluster id.",
  },
  "sordini.http.registry.enable": {
    type: boolean(),
    defaultValue: "true",
    doc:
      "Whether a broker serves the schema registry's REST API. The SDK and the CLI reach the " +
      "registry through the client listeners, whatever this setting says.",
  },
  "sordini.http.authentication": {
    type: listOf(["basic", "bearer", "certificate"]),
    defaultValue: null,
    doc:
      "Requires one of these kinds of credentials: a user's password, an OAUTHBEARER token or a " +
      "client certificate. If it is not set, the metrics, the console and the schema registry " +
      "require the same as the client listeners. The probes never need any.",
  },
  "sordini.http.allow.anonymous.metrics": {
    type: boolean(),
    defaultValue: "false",
    doc:
      "Serves the metrics without credentials on a cluster with logins. They reveal the names of " +
      "all topics and groups. The console and the schema registry still require a login.",
  },
  "sordini.http.allow.plaintext.credentials": {
    type: boolean(),
    defaultValue: "false",
    doc:
      "Lets the HTTP listener accept passwords and tokens from other machines without HTTPS. " +
      "Set it only behind a proxy that terminates TLS, or on a trusted network.",
  },
  "sordini.http.allowed.hosts": {
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The names that the `Host` header may contain, besides IP addresses, `localhost` and this " +
      "node's names. If it is not set, the header is checked on loopback, and wherever the " +
      "console and the schema registry need no login. Programs other than browsers may use any " +
      "name, except for the console.",
  },
  "sordini.http.ready.timeout.ms": {
    type: integer("int", { min: 0 }),
    defaultValue: "600000",
    doc:
      "How long `/healthz/ready` waits for a serving node to catch up with the other nodes. " +
      "After that, the node reports that it is ready although it is still behind.",
  },
};
