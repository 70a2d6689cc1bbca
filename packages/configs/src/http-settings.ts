import { anyText, integer, listOf } from "./config-types.ts";
import type { ServerSetting } from "./setting-types.ts";

/** The settings of the HTTP listener, which serves probes and metrics (docs/adr/0055). */
export const httpSettings: Readonly<Record<string, ServerSetting>> = {
  "sordini.http.listeners": {
    type: anyText("list"),
    defaultValue: "",
    doc:
      "Where the node serves `/healthz/live`, `/healthz/ready` and Prometheus metrics, as a list " +
      "of `http://host:port` and `https://host:port`. HTTPS uses the `ssl.*` settings, which the " +
      "prefix `listener.name.http.` overrides. If the list is empty, no HTTP port is opened.",
  },
  "sordini.http.authentication": {
    type: listOf(["basic", "bearer", "certificate"]),
    defaultValue: null,
    doc:
      "Requires one of these kinds of credentials for metrics: a user's password, an OAUTHBEARER " +
      "token or a client certificate. With ACLs, the caller also needs Describe on the cluster. " +
      "The probes never need credentials.",
  },
  "sordini.http.allowed.hosts": {
    type: anyText("list"),
    defaultValue: null,
    doc:
      "The names that the `Host` header may contain, besides IP addresses, `localhost` and this " +
      "machine's name. If it is not set, only connections to a loopback address are checked.",
  },
  "sordini.http.ready.timeout.ms": {
    type: integer("int", { min: 0 }),
    defaultValue: "600000",
    doc:
      "How long `/healthz/ready` waits for a serving node to catch up with the other nodes. " +
      "After that, the node reports that it is ready although it is still behind.",
  },
};
