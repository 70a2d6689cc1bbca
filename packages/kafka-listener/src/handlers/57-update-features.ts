import { type Failure, failure, isFailure } from "@sordini/base";
import { apis, type RequestOf } from "@sordini/wire";
import { checkFeatureUpdate, metadataVersionFeature } from "../translate/features.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.updateFeatures>;

/**
 * UpdateFeatures v0-2 applies all updates or none, as Kafka 4 does. Only `sordini.metadata.version`
 * can change, and it can only rise; see `sordini cluster finalize`.
 */
export const updateFeatures = handler({
  api: apis.updateFeatures,
  versions: [0, 2],
  operations: ["finalizeMetadataVersion"],
  async handle(request, context) {
    const outcome = checkUpdates(request) ?? (await finalize(request, context));
    if (isFailure(outcome)) return { ...outcomeOf(outcome), results: [] };
    const success = outcomeOf(outcome);
    const results = request.featureUpdates.map(({ feature }) => ({ feature, ...success }));
    return { ...success, results };
  },
});

function checkUpdates({ featureUpdates }: Request): Failure | null {
  const seen = new Set<string>();
  for (const { feature, maxVersionLevel } of featureUpdates) {
    if (seen.has(feature)) {
      return failure("INVALID_REQUEST", `Feature ${feature} is listed twice. List it once.`);
    }
    seen.add(feature);
    const invalid = checkFeatureUpdate(feature, maxVersionLevel);
    if (invalid !== null) return invalid;
  }
  return null;
}

async function finalize(
  request: Request,
  context: Context<"finalizeMetadataVersion">,
): Promise<object | Failure> {
  const { featureUpdates, validateOnly, timeoutMs } = request;
  const update = featureUpdates.find(({ feature }) => feature === metadataVersionFeature);
  if (update === undefined) return {};
  const level = update.maxVersionLevel;
  const command = { kind: "finalizeMetadataVersion", level, validateOnly } as const;
  return context.broker.finalizeMetadataVersion(command, withTimeout(context, timeoutMs));
}
