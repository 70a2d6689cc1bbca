import { bounded, quoted } from "@sordini/base";
import type { Incompatibility } from "@sordini/model/schemas";

/** Joins the parts of a path such as `lines[].price`. The top level has the empty path. */
export function joinPath(parent: string, child: string): string {
  const separator = parent === "" || child === "" || child.startsWith("[") ? "" : ".";
  return bounded(parent + separator + child);
}

/** Names a path inside a sentence. */
export function describePath(path: string): string {
  return path === "" ? "the top level" : `field ${quoted(path)}`;
}

export function incompatibility(path: string, reason: string): Incompatibility {
  return { path, message: `At ${describePath(path)}, ${reason}` };
}
