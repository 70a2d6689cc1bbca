import { EpochHistory, type Millis, type Offset } from "@sordini/base";
import type { RemotePointer } from "@sordini/model";
import {
  type Block,
  type Extent,
  type Footer,
  getBlock,
  getFooter,
  getManifest,
  getPage,
  type Manifest,
  ObjectStoreError,
  type PartitionSource,
  walkExtents,
} from "../format/index.ts";
import type { DownloadCache } from "./download-cache.ts";
import { type BlockSpan, RemoteBlock } from "./remote-block.ts";

/** A block that may not have been downloaded yet. */
export interface BlockLocation extends BlockSpan {
  readonly extent: Extent;
  readonly footer: Footer;
  readonly block: Block;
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
    const { cache, source, id } = this.#options;
    const { extents } = await this.manifest(pointer);
    if (from < (extents[0]?.from ?? pointer.end)) {
      const name = source.prefix + pointer.manifest;
      throw new ObjectStoreError("missing", `The manifest ${name} does not list offset ${from}`);
    }
    const { readPage } = this;
    for await (const extent of walkExtents(extents, { from, timestampMs, readPage })) {
      if (extent.level > 0) continue;
      const footer = await cache.get(source.prefix + extent.file, {
        sizeBytes: 2 * extent.footerBytes,
        run: () => getFooter(source, extent),
      });
      for (const [index, block] of footer.blocks.entries()) {
        if (block.to <= from || block.maxTimestampMs < timestampMs) continue;
        const start = footer.blocks[index - 1]?.to ?? extent.from;
        const key = `${id}/${extent.file}/${index}`;
        yield { key, from: start, to: block.to, extent, footer, block };
      }
    }
  }

  download(location: BlockLocation): Promise<RemoteBlock> {
    const { cache, source } = this.#options;
    const { key, from, to, extent, footer, block } = location;
    const aborted = footer.aborted.filter(
      ({ firstOffset, markerOffset }) => firstOffset < to && markerOffset >= from,
    );
    return cache.get(key, {
      sizeBytes: block.length + aborted.length * abortedTransactionBytes,
      run: async () => {
        const loaded = new RemoteBlock(location, await getBlock(source, extent, block), aborted);
        this.#blocks.set(key, loaded);
        return loaded;
      },
      onEvicted: () => this.#blocks.delete(key),
    });
  }
}
