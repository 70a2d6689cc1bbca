import type { Handler } from "../handler.ts";
import { call } from "./call.ts";
import { awaitMemberUpdateHandler, openMemberSessionHandler } from "./member-session.ts";
import { producerSessionHandler } from "./producer-session.ts";
import { restoreRecordsHandler } from "./restore.ts";
import { alterScheduleHandler, describeScheduleHandler } from "./scheduler.ts";

/** The handlers of the APIs that only Sordini has. */
export const privateHandlers: readonly Handler[] = [
  openMemberSessionHandler,
  awaitMemberUpdateHandler,
  call,
  producerSessionHandler,
  alterScheduleHandler,
  describeScheduleHandler,
  restoreRecordsHandler,
];
