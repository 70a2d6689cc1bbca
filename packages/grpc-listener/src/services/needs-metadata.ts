import type { BrokerApi } from "@sordini/broker";
import { toStatusError } from "@sordini/rpc";

/**
 * Throws UNAVAILABLE, which sends clients on, while no controller has told this broker anything: it
 * starts, or they refuse it for days. That there is no broker and no topic would be a lie.
 */
export function needsMetadata({ metadata }: Pick<BrokerApi, "metadata">): void {
  if (!metadata.isEmpty) return;
  const why = "it is starting, or no controller answers it or lets it in";
  throw toStatusError("UNAVAILABLE", `this broker has no metadata yet (${why}); ask another one`);
}
