import { quotaService, type ReceivedResponseOf, type RequestOf } from "@sordini/rpc";
import type { SordiniError } from "../errors.ts";
import { changesPerRequestMax } from "../limits.ts";
import { checkArray, checkOptionNames, invalid } from "../options.ts";
import type { ChangeOptions } from "../types/change-options.ts";
import type {
  QuotaChange,
  QuotaDescription,
  QuotaEntity,
  QuotaLimits,
} from "../types/quota-admin.ts";
import type { AdminCalls } from "./calls.ts";
import { outcomeOf, sendInChunks, throwIfFailed } from "./items.ts";
import { isValidateOnly } from "./translate.ts";

type Described = ReceivedResponseOf<typeof quotaService.describeQuotas>["entities"][number];
type Alteration = NonNullable<RequestOf<typeof quotaService.alterQuotas>["alterations"]>[number];

/** Kafka's names for the fields of `QuotaEntity`. */
const entityTypes = { user: "user", clientId: "client-id", ip: "ip" } as const;

/** Kafka's names for the fields of `QuotaLimits`. */
const quotaKeys: Readonly<Record<keyof QuotaLimits, string>> = {
  producerByteRate: "producer_byte_rate",
  consumerByteRate: "consumer_byte_rate",
  requestPercentage: "request_percentage",
  controllerMutationRate: "controller_mutation_rate",
  connectionCreationRate: "connection_creation_rate",
};

/** See `Admin.describeQuotas`. */
export async function describeQuotas(
  calls: AdminCalls,
  filter: QuotaEntity,
): Promise<QuotaDescription[]> {
  const { entities } = await calls.read(quotaService.describeQuotas, { filter: toParts(filter) });
  return entities.map(toDescription);
}

/** See `Admin.alterQuotas`. */
export async function alterQuotas(
  calls: AdminCalls,
  changes: readonly QuotaChange[],
  options: ChangeOptions,
): Promise<void> {
  checkArray(changes, "quota changes");
  const validateOnly = isValidateOnly(options);
  const chunks = { countMax: changesPerRequestMax, nameOf };
  const outcomes = await sendInChunks(changes.map(toAlteration), chunks, async (alterations) => {
    const { results } = await calls.change(quotaService.alterQuotas, { alterations, validateOnly });
    return results.map((result, index) => outcomeOf(nameOf(alterations[index] ?? {}), result));
  });
  throwIfFailed(outcomes);
}

function toAlteration(change: QuotaChange): Alteration {
  checkOptionNames(change, { subject: "a quota change", known: ["entity", "limits"] });
  const { entity, limits } = change;
  checkOptionNames(limits, { subject: "quota limits", known: Object.keys(quotaKeys) });
  const setValues: { key: string; value: number }[] = [];
  const removedKeys: string[] = [];
  for (const [field, key] of Object.entries(quotaKeys)) {
    const value = limits[field as keyof QuotaLimits];
    if (value === null) removedKeys.push(key);
    else if (typeof value === "number") setValues.push({ key, value });
    else if (value !== undefined) throw wrongType(field, "a number");
  }
  return { entity: toParts(entity), setValues, removedKeys };
}

function toParts(entity: QuotaEntity) {
  checkOptionNames(entity, { subject: "a quota entity", known: Object.keys(entityTypes) });
  return Object.entries(entityTypes).flatMap(([field, type]) => {
    const name = entity[field as keyof QuotaEntity];
    if (name === undefined) return [];
    if (name !== null && typeof name !== "string") throw wrongType(field, "a string");
    return [{ type, name: name ?? "", isDefault: name === null }];
  });
}

function wrongType(field: string, expected: string): SordiniError {
  return invalid(`${field} must be ${expected} or null`);
}

function nameOf({ entity }: Alteration): string {
  const parts = entity?.map(({ type, name, isDefault }) =>
    isDefault === true ? `default ${type}` : `${type} ${name}`,
  );
  return parts?.join(", ") ?? "";
}

function toDescription({ entity: parts, values }: Described): QuotaDescription {
  const entity = Object.entries(entityTypes).flatMap(([field, type]) => {
    const part = parts.find((each) => each.type === type);
    return part === undefined ? [] : [[field, part.isDefault ? null : part.name] as const];
  });
  const limits = Object.entries(quotaKeys).flatMap(([field, key]) => {
    const found = values.find((each) => each.key === key);
    return found === undefined ? [] : [[field, found.value] as const];
  });
  return { entity: Object.fromEntries(entity), limits: Object.fromEntries(limits) };
}
