import { isFailure } from "@sordini/base";
import { restoreRecords } from "@sordini/wire";
import { outcomeOf, resultAt } from "../../translate/outcome.ts";
import { withTimeout } from "../../translate/timeouts.ts";
import { handler } from "../handler.ts";

/** RestoreRecords appends the batches of a backup or a mirror at their own offsets. */
export const restoreRecordsHandler = handler({
  api: restoreRecords,
  versions: [1, 1],
  operations: ["restoreRecords"],
  async handle(request, context) {
    const timed = withTimeout(context, request.timeoutMs);
    const results = await context.broker.restoreRecords(request.partitions, timed);
    const partitions = request.partitions.map((_, index) => {
      const result = resultAt(results, index);
      return isFailure(result) ? outcomeOf(result) : { errorCode: 0, ...result };
    });
    return { partitions };
  },
});
