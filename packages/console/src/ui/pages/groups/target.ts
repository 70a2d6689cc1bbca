import { useTarget } from "../../components/index.ts";
import type { Group } from "./model.ts";

export interface GroupDialogProps {
  readonly group: Group;
  readonly target: ReturnType<typeof useGroupTarget>;
  readonly onClose: () => void;
}

/** Adds the offsets that the page shows to the ids of their topics. */
export function useGroupTarget({ partitions, members }: Group) {
  const committed = partitions.flatMap(({ topic, partition, offset }) =>
    offset === null ? [] : [{ topic, partition, offset }],
  );
  const ids = useTarget(partitions.map(({ topic }) => topic));
  const offsets = members.length === 0 ? committed : null;
  return { error: ids.error, data: ids.data && { ...ids.data, offsets } };
}
