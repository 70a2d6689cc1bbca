import { api } from "../api.ts";
import { array, bool, float64, int16, int32, string } from "../schema.ts";

const entity = array({ entityType: string(), entityName: string({ nullable: true }) });

export const alterClientQuotas = api({
  key: 49,
  name: "AlterClientQuotas",
  versions: [0, 1],
  flexibleSince: 1,
  request: {
    entries: array({
      entity,
      ops: array({ key: string(), value: float64(), remove: bool() }),
    }),
    validateOnly: bool(),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    entries: array({
      errorCode: int16(),
      errorMessage: string({ nullable: true, default: null }),
      entity,
    }),
  },
});
