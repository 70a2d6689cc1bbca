import type { Handler } from "../handler.ts";
import { call } from "./call.ts";

/** The handlers of the APIs that only Sordini has. */
export const privateHandlers: readonly Handler[] = [call];
