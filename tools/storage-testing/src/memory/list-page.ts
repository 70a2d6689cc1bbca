import type { ListOptions, ObjectPage } from "@sordini/object-storage";

/** The contents of a bucket with versioning, and the size of its pages. */
export interface ListedBucket {
  readonly objects: ReadonlyMap<string, Uint8Array>;
  /** The names that have been deleted. */
  readonly deleteMarkers: ReadonlySet<string>;
  /** The most objects in a page. */
  readonly pageLength: number;
  /** A page also ends after this many delete markers, even if it has no object. */
  readonly markersPerPage: number;
}

/** Lists one page as S3 does, and counts the delete markers that it has passed. */
export function listPage(
  { objects, deleteMarkers, pageLength, markersPerPage }: ListedBucket,
  prefix: string,
  { after = "", continuation = "", limit = pageLength, isShallow = false }: ListOptions,
): { readonly page: ObjectPage; readonly markerCount: number } {
  const entryOf = (name: string): string => {
    const slash = isShallow ? name.indexOf("/", prefix.length) : -1;
    return slash === -1 ? name : name.slice(0, slash + 1);
  };
  const entriesOf = (names: Iterable<string>): string[] =>
    [...names]
      .filter((name) => name.startsWith(prefix))
      .map(entryOf)
      .filter((name) => name > after && name > continuation);
  const live = new Set(entriesOf(objects.keys()));
  const listed: ObjectPage["objects"][number][] = [];
  let markerCount = 0;
  let last = "";
  for (const name of [...new Set([...live, ...entriesOf(deleteMarkers)])].sort()) {
    if (listed.length === Math.min(limit, pageLength) || markerCount === markersPerPage) {
      return { page: { objects: listed, hasMore: true, continuation: last }, markerCount };
    }
    if (live.has(name)) listed.push({ name, sizeBytes: objects.get(name)?.length ?? 0 });
    else markerCount += 1;
    last = name;
  }
  return { page: { objects: listed, hasMore: false }, markerCount };
}
