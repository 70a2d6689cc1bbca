import type { apis } from "@sordini/wire";
import type { Body } from "../connection/request.ts";

/**
 * Builds a Metadata request for the named topics or, with null, for all topics. Unlike the
 * protocol's default, it creates no topic.
 */
export function metadataRequest(names: readonly string[] | null): Body<typeof apis.metadata> {
  return { topics: names?.map((name) => ({ name })) ?? null, allowAutoTopicCreation: false };
}
