import { RestError, unsupported } from "../errors.ts";
import type { Routes } from "./route.ts";

export const otherRoutes: Routes = {
  // Tools call this to check that the registry is reachable.
  "GET /": () => ({}),
  "POST /": () => ({}),

  "GET /contexts": (request) =>
    request.pageOf(["."].filter((name) => name.startsWith(request.query("contextPrefix")))),

  "ALL /contexts/*": () => {
    throw unsupported("contexts; remove /contexts/... from the registry's URL");
  },

  "POST /subjects/:subject/versions/:version/tags": () => {
    throw unsupported("tags");
  },

  // Confluent's newer serializers call this first. After a 404 they derive the subject from the
  // topic's name, but any other error is fatal to them.
  "ALL /associations/*": () => {
    throw new RestError(404, "Sordini's schema registry has no associations");
  },
};

/** Returns the routes by which tools identify a registry. */
export function identityRoutes(clusterId: () => string): Routes {
  return {
    "GET /v1/metadata/id": () => {
      const clusters = {
        "kafka-cluster": clusterId(),
        "schema-registry-cluster": "schema-registry",
      };
      return { scope: { path: [], clusters } };
    },

    // Tools choose their requests by this version, so it is that of the API that Sordini follows.
    "GET /v1/metadata/version": () => ({ version: "8.2.3", commitId: "sordini" }),
  };
}
