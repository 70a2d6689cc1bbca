import * as s3 from "@aws-sdk/client-s3";
import { abortable, ByteWriter, eachInParallel } from "@sordini/base";
import { type Destination, ExportError, type StagedFile, type Upload } from "@sordini/export";
import type { S3Location } from "@sordini/node-ports/object-store/location";
import { S3Driver } from "@sordini/node-ports/object-store/s3";
import {
  callOptionsFor,
  listAll,
  type ObjectStore,
  ObjectStoreError,
} from "@sordini/object-storage";

/** All parts but the last have exactly this size, because Cloudflare R2 requires equal parts. */
const partBytes = 8 * 1024 ** 2;

interface CallOptions {
  /** The name of an error for which the call resolves to null. */
  readonly unless?: string;
  readonly sizeBytes?: number;
}

interface BucketOptions {
  readonly location: S3Location;
  /** The two areas, relative to the location's prefix. */
  readonly areas: Destination["paths"];
  readonly signal: AbortSignal;
}

/** Exports to S3. A claim is a conditional put, and a file is a multipart upload. */
export class BucketDestination implements Destination {
  readonly paths: Destination["paths"];
  readonly #options: BucketOptions;
  readonly #driver: S3Driver;

  constructor(options: BucketOptions) {
    const { location, areas } = options;
    const root = `s3://${location.bucket}/${location.prefix}`;
    this.#options = options;
    this.#driver = new S3Driver(location);
    this.paths = { files: root + areas.files, documents: root + areas.documents };
  }

  async read(name: string): Promise<string | null> {
    const key = `${this.#options.areas.documents}/${name}`;
    const bytes = await this.#call({ unless: "NoSuchKey" }, ({ abortSignal }) =>
      this.#driver.get(key, undefined, abortSignal),
    );
    return bytes && new TextDecoder().decode(bytes);
  }

  async write(name: string, text: string): Promise<void> {
    const input = { ...this.#keyOf("documents", name), Body: text };
    await this.#send(new s3.PutObjectCommand(input));
  }

  async create(name: string, text: string): Promise<boolean> {
    const input = { ...this.#keyOf("documents", name), Body: text, IfNoneMatch: "*" };
    const command = new s3.PutObjectCommand(input);
    return (await this.#send(command, { unless: "PreconditionFailed" })) !== null;
  }

  async stage(name: string): Promise<Upload> {
    const key = this.#keyOf("files", name);
    const created = await this.#send(new s3.CreateMultipartUploadCommand(key));
    const parts: string[] = [];
    const file = { name, id: this.#required(created?.UploadId, "an upload's id"), parts };
    let part = new ByteWriter();
    const flush = async (): Promise<void> => {
      if (part.length === 0) return;
      const input = { ...key, UploadId: file.id, PartNumber: parts.length + 1 };
      const command = new s3.UploadPartCommand({ ...input, Body: part.written });
      const output = await this.#send(command, { unless: "NoSuchUpload", sizeBytes: part.length });
      if (output === null) {
        const message = `The upload of ${this.paths.files}/${name} was aborted`;
        throw new ExportError(message, { isTransient: true });
      }
      parts.push(this.#required(output.ETag, "a part's ETag"));
      part.reset();
    };
    const append = async (chunks: readonly Uint8Array[]): Promise<void> => {
      for (let rest of chunks) {
        while (rest.length > 0) {
          if (part.length === partBytes) await flush();
          const slice = rest.subarray(0, partBytes - part.length);
          part.raw(slice);
          rest = rest.subarray(slice.length);
        }
      }
    };
    const finish = async (): Promise<StagedFile> => {
      await flush();
      // A range keeps all of its uploads until it is claimed.
      part = new ByteWriter(0);
      return file;
    };
    return { append, finish, cancel: () => this.discard(file) };
  }

  async publish({ name, id, parts = [] }: StagedFile): Promise<boolean> {
    const command = new s3.CompleteMultipartUploadCommand({
      ...this.#keyOf("files", name),
      UploadId: id,
      MultipartUpload: { Parts: parts.map((ETag, index) => ({ ETag, PartNumber: index + 1 })) },
    });
    const call = { unless: "NoSuchUpload", sizeBytes: parts.length * partBytes };
    return (await this.#send(command, call)) !== null;
  }

  async discard({ name, id }: StagedFile): Promise<void> {
    const input = { ...this.#keyOf("files", name), UploadId: id };
    await this.#send(new s3.AbortMultipartUploadCommand(input), { unless: "NoSuchUpload" });
  }

  async listStaged(names: readonly string[] = [""]): Promise<StagedFile[]> {
    const files: StagedFile[] = [];
    await eachInParallel(names, (name) => this.#listUploads(name, files));
    return files;
  }

  /** Adds the uploads whose names begin with `name` to `files`. */
  async #listUploads(name: string, files: StagedFile[]): Promise<void> {
    const { Bucket, Key: root } = this.#keyOf("files", "");
    for (let position: Partial<s3.ListMultipartUploadsRequest> = {}; ;) {
      const input = { ...position, Bucket, Prefix: root + name };
      const output = await this.#send(new s3.ListMultipartUploadsCommand(input));
      for (const { Key = "", UploadId = "" } of output?.Uploads ?? []) {
        files.push({ name: Key.slice(root.length), id: UploadId });
      }
      if (output?.IsTruncated !== true) return;
      const { NextKeyMarker: KeyMarker, NextUploadIdMarker: UploadIdMarker } = output;
      const isStuck =
        KeyMarker === position.KeyMarker && UploadIdMarker === position.UploadIdMarker;
      const next = this.#required(isStuck ? undefined : KeyMarker, "the next page of its uploads");
      position = { KeyMarker: next, UploadIdMarker };
    }
  }

  async hasFile(name = ""): Promise<boolean> {
    const list: ObjectStore["list"] = async (prefix, options) => {
      const page = await this.#call({}, ({ abortSignal }) =>
        this.#driver.list(prefix, options, abortSignal),
      );
      return page ?? { objects: [], hasMore: false };
    };
    try {
      const { done } = await listAll({ list }, `${this.#options.areas.files}/${name}`).next();
      return done !== true;
    } catch (cause) {
      if (!(cause instanceof ObjectStoreError)) throw cause;
      throw new ExportError(`Cannot export to ${this.paths.files}: ${cause.message}`, { cause });
    }
  }

  #keyOf(area: keyof Destination["paths"], name: string) {
    const { location, areas } = this.#options;
    return { Bucket: location.bucket, Key: `${location.prefix}${areas[area]}/${name}` };
  }

  #required(value: string | undefined, what: string): string {
    if (value) return value;
    throw new ExportError(`${this.paths.files} did not return ${what}. Check its endpoint.`);
  }

  #send<Input extends s3.ServiceInputTypes, Output extends s3.ServiceOutputTypes>(
    command: s3.$Command<
      Input,
      Output,
      s3.S3ClientResolvedConfig,
      s3.ServiceInputTypes,
      s3.ServiceOutputTypes
    >,
    call: CallOptions = {},
  ): Promise<Output | null> {
    return this.#call(call, (options) => this.#driver.client.send(command, options));
  }

  /** Sends a request with a timeout. */
  async #call<T>(
    { unless, sizeBytes }: CallOptions,
    send: (options: { readonly abortSignal: AbortSignal }) => Promise<T>,
  ): Promise<T | null> {
    const { signal } = this.#options;
    const timeout = AbortSignal.timeout(callOptionsFor(sizeBytes).timeoutMs);
    const abortSignal = AbortSignal.any([signal, timeout]);
    try {
      return await abortable(send({ abortSignal }), abortSignal);
    } catch (cause) {
      signal.throwIfAborted();
      const error = cause as Error;
      if (error.name === unless) return null;
      if (timeout.aborted) {
        throw new ExportError(`${this.paths.files} does not respond`, { isTransient: true });
      }
      const { kind, message } = this.#driver.explain(error);
      const isTransient = kind === "unavailable" && error.name !== "NotImplemented";
      throw new ExportError(`Cannot export to ${this.paths.files}: ${message}`, {
        cause,
        isTransient,
      });
    }
  }
}
