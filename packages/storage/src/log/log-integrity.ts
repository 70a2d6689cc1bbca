import type {
  CorruptRange,
  LogIntegrity,
  RangeCopy,
  RangeRequest,
  RangeSource,
  VerifyOptions,
} from "../integrity-types.ts";
import { readWhole } from "../ports/files.ts";
import { decodeLostRanges } from "./lost-ranges.ts";
import type { SharedByWriters } from "./log-contents.ts";
import { LogVerifier } from "./log-verifier.ts";
import { salvagedFileName } from "./names.ts";
import { RangeRepair, type RepairedLog } from "./range-repair.ts";

interface LogParts extends RepairedLog {
  readonly truncator: { readonly isTruncating: boolean };
  readonly isSalvaged: boolean;
  readonly markCorrupt: (reason: string) => void;
}

/** Implements LogIntegrity. Corrupt ranges are stored in their segment, and removed with it. */
export class SegmentedLogIntegrity implements LogIntegrity {
  readonly #shared: SharedByWriters;
  readonly #log: LogParts;
  readonly #verifier: LogVerifier;
  isSalvaged: boolean;

  constructor(shared: SharedByWriters, log: LogParts) {
    this.#shared = shared;
    this.#log = log;
    this.isSalvaged = log.isSalvaged;
    this.#verifier = new LogVerifier(shared, log);
  }

  get corruptRanges(): readonly CorruptRange[] {
    return this.#log.contents.segments.all.flatMap((segment) => {
      const { corruptBytes, path, blocksReads } = segment;
      const ofSegment = { path, blocksReads, isUnreadable: segment.unreadableAt !== null };
      return corruptBytes.map(({ from, to, position }) => ({ from, to, position, ...ofSegment }));
    });
  }

  get hasSuspects(): boolean {
    return this.#log.contents.segments.all.some(({ isSuspect }) => isSuspect);
  }

  verify(options: VerifyOptions): Promise<boolean> {
    return this.#verifier.verify(options);
  }

  readRange(request: RangeRequest): Promise<RangeCopy> {
    return this.#verifier.readRange(request, this);
  }

  async repair({ path, from }: CorruptRange, sources: readonly RangeSource[]): Promise<boolean> {
    const { compactor, contents, truncator } = this.#log;
    await compactor.stop();
    const segment = contents.segments.all.find((each) => each.path === path);
    const range = segment?.corruptBytes.find((each) => each.from === from);
    if (segment === undefined || range === undefined || truncator.isTruncating) return false;
    const repair = new RangeRepair(this.#shared, this.#log, { segment, range, sources });
    return (await compactor.runAlone(repair, () => repair.run())) ?? false;
  }

  async fillHoles(sources: readonly RangeSource[]): Promise<void> {
    const { compactor, contents, lifecycle } = this.#log;
    const path = `${contents.segments.path}/${salvagedFileName}`;
    const stored = await lifecycle.run(() => readWhole(this.#shared.files, path));
    await compactor.stop();
    for (const lost of decodeLostRanges(stored)) {
      let hole = await this.#verifier.firstFillerIn(lost);
      while (hole !== null) {
        const repair = new RangeRepair(this.#shared, this.#log, { ...hole, sources, isHole: true });
        await compactor.runAlone(repair, () => repair.run());
        hole = await this.#verifier.firstFillerIn({ from: hole.range.to, to: lost.to });
      }
    }
  }

  acceptLosses(): Promise<void> {
    const { files } = this.#shared;
    const { path } = this.#log.contents.segments;
    const apply = async () => {
      await files.remove(`${path}/${salvagedFileName}`);
      await files.syncDirectory(path);
      this.isSalvaged = false;
    };
    return this.#log.lifecycle.change({ apply });
  }

  markCorrupt(reason: string): void {
    if (this.#log.contents.owner.online) this.#log.markCorrupt(reason);
  }
}
