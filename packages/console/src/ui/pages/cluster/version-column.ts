import { useQuery } from "../../client/hooks.ts";
import { type Column, textColumn } from "../../components/index.ts";

/** Returns a column with the release that each node runs, as far as it can be read. */
export function useVersionColumn<Row extends { readonly nodeId: number }>(): Column<Row> {
  const { data } = useQuery("cluster.versions", {}, { refreshMs: 10_000 });
  const versionOf = (row: Row) =>
    data?.find(({ nodeId }) => nodeId === row.nodeId)?.version ?? null;
  return textColumn("Version", versionOf, { width: 100, optional: true, sordiniOnly: true });
}
