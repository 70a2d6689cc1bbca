import { signal } from "@preact/signals";
import type { Message } from "../../../api/messages/model.ts";

/** The records that the list has shown last. They tell the page what kind of topic this is. */
export const shownMessages = signal<readonly Message[]>([]);
