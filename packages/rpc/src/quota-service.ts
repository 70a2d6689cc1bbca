import { entriesPerRequestMax } from "@sordini/base";
import { sordini } from "./messages.ts";
import { codec, path, request, response, unary } from "./method-parts.ts";

const security = sordini.security.v1;

const entityParts = { what: "entity parts", max: 2 * entriesPerRequestMax };
const quotas = { what: "quotas", max: entriesPerRequestMax };

/** Describes and changes client quotas (docs/adr/0047). */
export const quotaService = {
  describeQuotas: {
    ...unary,
    ...path("sordini.security.v1.QuotaService/DescribeQuotas"),
    ...request(codec(security.DescribeQuotasRequest), { 1: entityParts }),
    ...response(codec(security.DescribeQuotasResponse)),
  },
  alterQuotas: {
    ...unary,
    ...path("sordini.security.v1.QuotaService/AlterQuotas"),
    ...request(codec(security.AlterQuotasRequest), {
      1: {
        what: "entities",
        max: entriesPerRequestMax,
        within: { 1: entityParts, 2: quotas, 3: quotas },
      },
    }),
    ...response(codec(security.AlterQuotasResponse)),
  },
} as const;
