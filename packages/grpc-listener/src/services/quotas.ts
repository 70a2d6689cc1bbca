import { type BrokerApi, mapInSlices } from "@sordini/broker";
import {
  type EntityQuotas,
  partsOfEntity,
  type QuotaAlteration,
  type QuotaEntityPart,
} from "@sordini/metadata";
import type { Handlers, quotaService, ReceivedRequestOf } from "@sordini/rpc";
import { orThrow, requireMetadata } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { contextsOn } from "./request-context.ts";

type AlterationMessage = ReceivedRequestOf<typeof quotaService.alterQuotas>["alterations"][number];

/** Implements QuotaService on one listener of a broker. */
export function quotaHandlers(broker: BrokerApi, listener: string): Handlers<typeof quotaService> {
  const contextOf = contextsOn(listener);
  return {
    async describeQuotas(request, origin) {
      requireMetadata(broker);
      const filter = { components: request.filter.map(toPart), strict: false };
      const entities = await broker.describeClientQuotas(
        filter,
        contextOf(origin),
        (found, pause) => mapInSlices(found, pause, toMessage),
      );
      return { entities: orThrow(entities) };
    },
    async alterQuotas(request, origin) {
      const { validateOnly, timeoutMs } = request;
      const alterations = request.alterations.map(toAlteration);
      const command = { kind: "alterClientQuotas", alterations, validateOnly } as const;
      const reply = orThrow(await broker.alterClientQuotas(command, contextOf(origin, timeoutMs)));
      return { results: reply.failures.map((failure) => outcome(failure ?? reply)) };
    },
  };
}

function toAlteration({ entity, setValues, removedKeys }: AlterationMessage): QuotaAlteration {
  return {
    entity: entity.map(toPart),
    changes: [
      ...setValues.map(({ key, value }) => ({ key, value: String(value) })),
      ...removedKeys.map((key) => ({ key, value: null })),
    ],
  };
}

function toPart({ type, name, isDefault }: AlterationMessage["entity"][number]): QuotaEntityPart {
  return { type, name: isDefault ? null : name };
}

function toMessage({ entity, values }: EntityQuotas) {
  return {
    entity: partsOfEntity(entity).map(({ type, name }) => {
      return { type, name: name ?? "", isDefault: name === null };
    }),
    values: [...values].map(([key, value]) => ({ key, value })),
  };
}
