import { isFailure } from "@sordini/base";
import { restoreRecords } from "@sordini/wire";
import { outcomeOf } from "../../translate/outcome.ts";
import { withTimeout } from "../../translate/timeouts.ts";
import { handler } from "../handler.ts";

/** RestoreRecords appends the batches of a backup at their own offsets. */
export const restoreRecordsHandler = handler({
  api: restoreRecords,
  versions: [0, 0],
  operations: ["restoreRecords"],
  async handle(request, context) {
    const timed = withTimeout(context, request.timeoutMs);
    const reply = await context.broker.restoreRecords(request, timed);
    return isFailure(reply) ? outcomeOf(reply) : { errorCode: 0, ...reply };
  },
});
