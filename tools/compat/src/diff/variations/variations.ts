import { crc32c, Prng, randomBelow, utf8Encode } from "@sordini/base";
import { type Api, type Fields, type FieldType, layoutOf, zeroUuid } from "@sordini/wire";
import { unknownId } from "../fixtures.ts";
import { int64Max, type Request, type Scenario, type Session } from "../session.ts";

/** A valid request, with the state that it needs already created. */
export interface Case<A extends Api> {
  /** Only the first entry of each array is varied, so arrays should have one. */
  readonly request: Request<A>;
  /** The name of the connection on which to send it, if not the main one. */
  readonly connection?: string;
  /** Compares what the request changed, under the given label. */
  readonly compareEffect?: (label: string) => Promise<unknown>;
}

export interface Template<A extends Api> {
  /** Distinguishes several templates of one API. */
  readonly name?: string;
  /** The label prefixes of the variations to skip. Explain each in a comment. */
  readonly except?: readonly string[];
  /** Runs once, and returns a function that is called for each request. */
  prepare(session: Session): Promise<() => Case<A> | Promise<Case<A>>>;
}

type Path = readonly (string | 0)[];

interface Variation {
  readonly path: Path;
  readonly description: string;
  readonly change: (value: unknown, session: Session) => unknown;
}

const seed = 23;

/**
 * Generates a scenario from an API's schema. It sends the template's request in every version, and
 * then varies one field at a time: null, empty, unknown, boundary and duplicate values. Each
 * variation is sent in the newest version that allows it, and in a seeded choice of the others.
 */
export function variationsOf<A extends Api>(api: A, template: Template<A>): Scenario {
  const suffix = template.name === undefined ? "" : `-${template.name}`;
  return {
    name: `fields-${api.name}${suffix}`,
    async run(session) {
      const createCase = await template.prepare(session);
      const send = async (label: string, version: number, variation?: Variation) => {
        const { request, compareEffect, ...sending } = await createCase();
        const varied = variation === undefined ? request : apply(request, variation, session);
        await session.compare(api, { label, version, ...sending }, varied as Request<A>);
        await compareEffect?.(`after ${api.name} v${version} ${label}`);
      };
      const { request: sample } = await createCase();
      const versionsByLabel = new Map<string, { variation: Variation; versions: number[] }>();
      for (let version = api.versions[0]; version <= api.versions[1]; version++) {
        await send("valid", version);
        for (const variation of varyStruct(sample, api.request, { path: [], version })) {
          const path = variation.path.filter((step) => step !== 0).join(".");
          const label = `${path} ${variation.description}`;
          const { versions = [] } = versionsByLabel.get(label) ?? {};
          versionsByLabel.set(label, { variation, versions: [...versions, version] });
        }
      }
      for (const [label, { variation, versions }] of versionsByLabel) {
        if (template.except?.some((prefix) => label.startsWith(prefix))) continue;
        for (const version of chooseVersions(versions, label)) {
          await send(label, version, variation);
        }
      }
    },
  };
}

/**
 * Returns the newest version and a random older one. The choice is seeded by the label, so adding a
 * field does not change the other choices.
 */
function chooseVersions(versions: readonly number[], label: string): number[] {
  if (versions.length === 1) return [...versions];
  const index = randomBelow(new Prng(crc32c(utf8Encode(label), seed)), versions.length - 1);
  return [versions[index] as number, versions.at(-1) as number];
}

interface Position {
  readonly path: Path;
  readonly version: number;
}

function* varyStruct(struct: unknown, fields: Fields, at: Position): Generator<Variation> {
  const { plain, tagged } = layoutOf(fields, { version: at.version, isFlexible: true });
  for (const field of [...plain, ...tagged.values()]) {
    const path = [...at.path, field.name];
    const { [field.name]: value = field.default } = struct as Record<string, unknown>;
    if (field.isNullable && value !== null) yield constant(path, "= null", null);
    yield* varyValue(value, field.type, { ...at, path });
  }
}

function* varyValue(value: unknown, type: FieldType, at: Position): Generator<Variation> {
  const { path } = at;
  switch (type.kind) {
    case "struct":
      if (value !== null) yield* varyStruct(value, type.fields, at);
      return;
    case "array": {
      const entries = value as readonly unknown[] | null;
      if (entries?.length !== 0) yield constant(path, "= []", []);
      if (entries === null || entries.length === 0) return;
      yield { path, description: "twice", change: (old) => [old, old].flat() };
      yield* varyValue(entries[0], type.entry, { ...at, path: [...path, 0] });
      return;
    }
    case "string":
      if (value !== "") yield constant(path, "= empty", "");
      yield { path, description: "= unknown", change: (_, { names }) => names.create("unknown") };
      return;
    case "bytes":
      yield constant(path, "= empty", new Uint8Array(0));
      return;
    case "uuid":
      if (value !== zeroUuid) yield constant(path, "= zero", zeroUuid);
      if (value !== unknownId) yield constant(path, "= unknown", unknownId);
      return;
    case "bool":
      yield constant(path, `= ${value !== true}`, value !== true);
      return;
    default:
      for (const [name, boundary] of Object.entries(boundaries[type.kind])) {
        if (boundary !== value) yield constant(path, `= ${name}`, boundary);
      }
  }
}

const boundaries = {
  int8: { "-1": -1, "0": 0, "1": 1, max: 0x7f },
  int16: { "-1": -1, "0": 0, max: 0x7fff },
  uint16: { "0": 0, max: 0xffff },
  int32: { "-2": -2, "-1": -1, "0": 0, max: 0x7fff_ffff },
  int64: { "-2": -2, "-1": -1, "0": 0, max: int64Max },
  float64: { "-1": -1, "0": 0, "0.5": 0.5 },
};

function constant(path: Path, description: string, value: unknown): Variation {
  return { path, description, change: () => value };
}

function apply(value: unknown, variation: Variation, session: Session): unknown {
  const [step, ...path] = variation.path;
  if (step === undefined) return variation.change(value, session);
  const child = (value as Record<string | number, unknown> | undefined)?.[step];
  const changed = apply(child, { ...variation, path }, session);
  if (step === 0) return (value as unknown[]).with(0, changed);
  return { ...(value as object), [step]: changed };
}
