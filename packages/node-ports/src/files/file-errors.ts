import { FileError, type FileErrorCode } from "@sordini/storage";

/** Runs `action` and converts any error to a FileError that names `path`. */
export async function withFileErrors<T>(path: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw fileErrorOf(path, error);
  }
}

export function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "";
}

export function fileErrorOf(path: string, error: unknown): FileError {
  if (error instanceof FileError) return error;
  const code = codeOf(error);
  const message = error instanceof Error ? error.message : String(error);
  return new FileError(codes[code] ?? "OTHER", `${path}: ${message}`);
}

const codes: Readonly<Record<string, FileErrorCode>> = {
  ENOSPC: "ENOSPC",
  EDQUOT: "ENOSPC",
  EMFILE: "EMFILE",
  ENFILE: "EMFILE",
  EACCES: "EACCES",
  EPERM: "EACCES",
  EROFS: "EROFS",
  ENOENT: "ENOENT",
  ENOTDIR: "ENOTDIR",
  EISDIR: "EISDIR",
  ELOOP: "ELOOP",
  ENAMETOOLONG: "ENAMETOOLONG",
  EIO: "EIO",
};
