import { failure } from "@sordini/base";
import type { SchemaChecker } from "@sordini/model/schemas";
import type { OpenSchemaRegistry } from "@sordini/broker";
import { createSchemaRegistry } from "@sordini/broker/schemas";
import { nodeCompression } from "@sordini/compression";
import type { Chance } from "@sordini/toolkit/chance";
import { unreadableFields } from "../checkers/schemas/registry-state.ts";
import type { SimProcess } from "../world/sim-process.ts";

/** The longest durations of a check. The slow checks race with other changes of their subject. */
const checkMsMax = [0.2, 0.2, 10, 100];

/** The modules are imported statically, because a dynamic import takes real time. */
export function simSchemaRegistry(process: SimProcess, chance: Chance): OpenSchemaRegistry {
  const checker = createChecker(() => process.sleep(chance.within(0, chance.pick(checkMsMax))));
  return (ports) =>
    Promise.resolve(createSchemaRegistry({ ...ports, checker, compression: nodeCompression }));
}

/**
 * Returns a deterministic model of the schema formats, whose real checker needs a thread. Any JSON
 * text is a schema.
 */
function createChecker(work: () => Promise<void>): SchemaChecker {
  return {
    async parse({ schema }) {
      await work();
      try {
        const canonical = JSON.stringify(JSON.parse(schema));
        return { canonical, normalized: canonical };
      } catch (error) {
        return failure("INVALID_SCHEMA", `Invalid schema: ${String(error)}`);
      }
    },
    async compare({ reader, writer }) {
      await work();
      return unreadableFields(reader.schema, writer.schema).map((path) => ({
        path,
        message: `The field ${path} has no default`,
      }));
    },
  };
}
