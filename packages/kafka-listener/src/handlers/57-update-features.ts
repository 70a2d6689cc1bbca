import { type Failure, failure, isFailure } from "@sordini/base";
import { transactionVersionFeature, type UpdateFeatures } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { checkFeatureUpdate, metadataVersionFeature } from "../translate/features.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.updateFeatures>;

/**
 * UpdateFeatures v0-2 applies all updates or none, as Kafka 4 does. Two features can change:
 * `transaction.version`, and `sordini.metadata.version`, which can only rise.
 */
export const updateFeatures = handler({
  api: apis.updateFeatures,
  versions: [0, 2],
  operations: ["updateFeatures"],
  async handle(request, context) {
    const invalid = checkUpdates(request);
    if (invalid !== null)
      return { ...outcomeOf(denialOf(context, "alter") ?? invalid), results: [] };
    const outcome = await update(request, context);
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

/** The `upgradeType` of an update that may not lower the level. */
const upgradeOnly = 1;

async function update(
  { featureUpdates, validateOnly, timeoutMs }: Request,
  context: Context<"updateFeatures">,
): Promise<object | Failure> {
  const metadata = featureUpdates.find(({ feature }) => feature === metadataVersionFeature);
  const transaction = featureUpdates.find(({ feature }) => feature === transactionVersionFeature);
  // A request that changes nothing never reaches the broker, but needs the permission too.
  if (metadata === undefined && transaction === undefined) return denialOf(context, "alter") ?? {};
  const command: UpdateFeatures = {
    kind: "updateFeatures",
    metadataVersion: metadata?.maxVersionLevel,
    transactionVersion: transaction && {
      level: transaction.maxVersionLevel,
      allowsDowngrade: transaction.allowDowngrade || transaction.upgradeType > upgradeOnly,
    },
    validateOnly,
  };
  return context.broker.updateFeatures(command, withTimeout(context, timeoutMs));
}
