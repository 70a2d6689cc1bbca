import { EpochHistory, joinBytes, type Millis, type Offset } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import {
  type Extent,
  getBlock,
  getFooter,
  getManifest,
  getPage,
  getWholeObject,
  type Manifest,
  ObjectStoreError,
  type PartitionSource,
  walkExtents,
} from "../format/index.ts";
import type { DownloadCache } from "./download-cache.ts";
import { type BlockSpan, RemoteBlock } from "./remote-block.ts";

/** A block that may not have been downloaded yet. */
export interface BlockLocation extends BlockSpan {
  /** The memory that is charged for the block. */
  readonly sizeBytes: number;
  /** Downloads and verifies the block, bypassing the cache. */
  readonly load: () => Promise<RemoteBlock>;
}

export interface CachedObjectsOptions {
  readonly source: PartitionSource;
  readonly cache: DownloadCache;
  /**
   * Part of each block's cache key, so that a new leader replica shares no block with an old one.
   */
  readonly id: number;
  readonly knownManifest: (file: string) => Manifest | undefined;
  /** The memory that is charged for a manifest or a page. */
  readonly listBytes: number;
  /** An object of up to this size is downloaded in one request. */
  readonly blockBytes: number;
}

const abortedTransactionBytes = 64;

/** Reads one partition's objects through the cache. Its promises reject with ObjectStoreError. */
export class CachedObjects {
  readonly #options: CachedObjectsOptions;
  /** The cached blocks, so that a fetch finds them without the manifest, which changes often. */
  readonly #blocks = new Map<string, RemoteBlock>();

  constructor(options: CachedObjectsOptions) {
    this.#options = options;
  }

  cachedBlockAt(offset: Offset): RemoteBlock | undefined {
    for (const block of this.#blocks.values()) {
      if (block.localStart <= offset && offset < block.logEnd) return block;
    }
    return undefined;
  }

  manifest({ manifest }: RemotePointer): Promise<Manifest> {
    const { cache, source, listBytes: sizeBytes } = this.#options;
    const known = this.#options.knownManifest(manifest);
    if (known !== undefined) return Promise.resolve(known);
    const run = () => getManifest(source, manifest);
    // The same object usually has a footer too, which is cached under its plain name.
    return cache.get(`${source.prefix}${manifest}/manifest`, { sizeBytes, run });
  }

  async epochs(pointer: RemotePointer): Promise<EpochHistory> {
    return new EpochHistory((await this.manifest(pointer)).epochs);
  }

  readonly readPage = (page: Extent): Promise<readonly Extent[]> => {
    const { cache, source, listBytes: sizeBytes } = this.#options;
    return cache.get(source.prefix + page.file, { sizeBytes, run: () => getPage(source, page) });
  };

  /** Yields the blocks that end after `from` and reach the timestamp, in offset order. */
  async *locate(
    pointer: RemotePointer,
    { from, timestampMs = -Infinity }: { readonly from: Offset; readonly timestampMs?: Millis },
  ): AsyncGenerator<BlockLocation, undefined> {
    const { cache, source, id, blockBytes } = this.#options;
    const { extents } = await this.manifest(pointer);
    if (from < (extents[0]?.from ?? pointer.end)) {
      const name = source.prefix + pointer.manifest;
      throw new ObjectStoreError("missing", `The manifest ${name} does not list offset ${from}`);
    }
    const { readPage } = this;
    for await (const extent of walkExtents(extents, { from, timestampMs, readPage })) {
      if (extent.level > 0) continue;
      if (extent.bytes <= blockBytes) {
        yield this.#wholeObject(extent);
        continue;
      }
      const footer = await cache.get(source.prefix + extent.file, {
        sizeBytes: 2 * extent.footerBytes,
        run: () => getFooter(source, extent),
      });
      for (const [index, block] of footer.blocks.entries()) {
        if (block.to <= from || block.maxTimestampMs < timestampMs) continue;
        const start = footer.blocks[index - 1]?.to ?? extent.from;
        const span = { key: `${id}/${extent.file}/${index}`, from: start, to: block.to };
        const aborted = footer.aborted.filter(
          ({ firstOffset, markerOffset }) => firstOffset < block.to && markerOffset >= start,
        );
        yield {
          ...span,
          sizeBytes: block.length + aborted.length * abortedTransactionBytes,
          load: async () => new RemoteBlock(span, await getBlock(source, extent, block), aborted),
        };
      }
    }
  }

  download(location: BlockLocation): Promise<RemoteBlock> {
    const { key, sizeBytes } = location;
    return this.#options.cache.get(key, {
      sizeBytes,
      run: async () => {
        const loaded = await location.load();
        this.#blocks.set(key, loaded);
        return loaded;
      },
      onEvicted: () => this.#blocks.delete(key),
    });
  }

  /**
   * Treats an object as one block, which needs no request to be located. A quiet partition has such
   * an object for each backup, and reading ahead must not wait for their footers one by one.
   */
  #wholeObject(extent: Extent): BlockLocation {
    const { source, id } = this.#options;
    const span = { key: `${id}/${extent.file}`, from: extent.from, to: extent.to };
    const load = async () => {
      const object = await getWholeObject(source, extent);
      const { blocks, aborted } = await getFooter(object, extent);
      const parts = await Promise.all(blocks.map((block) => getBlock(object, extent, block)));
      return new RemoteBlock(span, joinBytes(parts), aborted);
    };
    return { ...span, sizeBytes: extent.bytes + 2 * extent.footerBytes, load };
  }
}
