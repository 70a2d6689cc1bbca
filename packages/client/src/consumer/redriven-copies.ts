import { utf8Encode } from "@sordini/base";
import {
  type CopyReader,
  copyReaderOption,
  foreignOriginalOf,
  type Recipient,
  redriveMarkHeader,
} from "@sordini/model";
import type { RecordView } from "@sordini/records";
import type { ConsumerOptions } from "../types/consumer.ts";
import type { TopicPartition } from "../types/topic.ts";

const markName = utf8Encode(redriveMarkHeader);

/** Returns null for a consumer that gets every copy, as one without a group does. */
export function copyReaderOf(
  options: ConsumerOptions & { readonly [copyReaderOption]?: CopyReader | null },
): CopyReader | null {
  const { group, [copyReaderOption]: chosen } = options;
  if (chosen !== undefined) return chosen;
  return group === undefined ? null : { group };
}

/** Returns the offset of the original if the record is a copy for another group, or else null. */
export function originalOfForeignCopy(
  view: RecordView,
  { topic, partition }: TopicPartition,
  reader: Recipient,
): number | null {
  const mark = view.firstHeaderIfNamed(markName);
  if (mark === null) return null;
  const { offset, key, value } = view;
  return foreignOriginalOf(mark, { topic, partition, offset, key, value }, reader);
}
