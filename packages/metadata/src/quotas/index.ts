export * from "./describe.ts";
export {
  type ClientQuotaKey,
  type EntityQuotas,
  partsOfEntity,
  type QuotaEntity,
  quotaEntityKey,
  type QuotaEntityPart,
  type Quotas,
} from "./entities.ts";
export * from "./resolve.ts";
