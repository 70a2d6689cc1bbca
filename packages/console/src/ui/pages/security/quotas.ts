import { type CliCommand, cli } from "@sordini/base/commands";
import type { QuotaChange, QuotaEntity, QuotaLimits } from "@sordini/client";
import { formatByteRate, formatRate, unknownValue } from "../../text/format.ts";

export interface QuotaKind {
  readonly name: keyof QuotaLimits;
  /** Kafka's name, which the CLI uses. */
  readonly key: string;
  readonly label: string;
  readonly unit: string;
  readonly format: (value: number | null) => string;
}

export const clientQuotas: readonly QuotaKind[] = [
  {
    name: "producerByteRate",
    key: "producer_byte_rate",
    label: "Produce",
    unit: "bytes per second",
    format: formatByteRate,
  },
  {
    name: "consumerByteRate",
    key: "consumer_byte_rate",
    label: "Consume",
    unit: "bytes per second",
    format: formatByteRate,
  },
  {
    name: "requestPercentage",
    key: "request_percentage",
    label: "Request time",
    unit: "percent",
    format: (percent) => (percent === null ? unknownValue : `${percent}%`),
  },
  {
    name: "controllerMutationRate",
    key: "controller_mutation_rate",
    label: "Partition changes",
    unit: "per second",
    format: formatRate,
  },
];

export const ipQuotas: readonly QuotaKind[] = [
  {
    name: "connectionCreationRate",
    key: "connection_creation_rate",
    label: "New connections",
    unit: "per second",
    format: formatRate,
  },
];

export const allQuotas = [...clientQuotas, ...ipQuotas];

export const entityParts = {
  user: { label: "User", noun: "user", flag: "user" },
  clientId: { label: "Client id", noun: "client id", flag: "client-id" },
  ip: { label: "IP address", noun: "IP address", flag: "ip" },
} as const;

export type EntityPart = keyof typeof entityParts;

/** For example: `user "alice", default client id`. */
export function describeEntity(entity: QuotaEntity): string {
  return partsOf(entity)
    .map(({ noun, name }) => (name === null ? `default ${noun}` : `${noun} "${name}"`))
    .join(", ");
}

/** Returns one command for the limits that a change sets, and one for those that it removes. */
export function commandsOf({ entity, limits }: QuotaChange): CliCommand[] {
  const flags = Object.fromEntries(
    partsOf(entity).map(({ flag, name }) => [
      name === null ? `default-${flag}` : flag,
      name ?? true,
    ]),
  );
  const set = allQuotas.flatMap(({ name, key }) =>
    typeof limits[name] === "number" ? `${key}=${limits[name]}` : [],
  );
  const removed = allQuotas.flatMap(({ name, key }) => (limits[name] === null ? key : []));
  return [
    ...(set.length > 0 ? [cli("quota set", set, flags)] : []),
    ...(removed.length > 0 ? [cli("quota delete", removed, flags)] : []),
  ];
}

function partsOf(entity: QuotaEntity) {
  return (Object.keys(entityParts) as EntityPart[]).flatMap((part) => {
    const name = entity[part];
    return name === undefined ? [] : { ...entityParts[part], name };
  });
}
