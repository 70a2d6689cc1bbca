import { isFailure } from "@sordini/base";
import { restoreRecords } from "@sordini/wire";
import { outcomeOf, resultAt } from "../../translate/outcome.ts";
import { withTimeout } from "../../translate/timeouts.ts";
import { handler } from "../handler.ts";

/** RestoreRecords appends the batches of a backup or a mirror at their own offsets. */
export const restoreRecordsHandler = handler({
  api: restoreRecords,
  versions: [0, 1],
  operations: ["restoreRecords"],
  async handle(request, context) {
    const timed = withTimeout(context, request.timeoutMs);
    const requests = context.version === 0 ? [request] : request.partitions;
    const results = await context.broker.restoreRecords(requests, timed);
    const partitions = requests.map((_, index) => {
      const result = resultAt(results, index);
      return isFailure(result) ? outcomeOf(result) : { errorCode: 0, ...result };
    });
    return { ...partitions[0], partitions };
  },
});
