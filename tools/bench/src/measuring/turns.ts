// A shared machine changes its speed within seconds. Sides that take short turns meet the same
// changes, so their ratio is far steadier than their figures.

import type { Figures, Samples, Settings } from "./row.ts";

export interface Contender<Turn> {
  readonly side: string;
  /** Works for about this long, and is idle afterwards. */
  turn(seconds: number): Promise<Turn>;
}

export interface Schedule<Turn> extends Pick<Settings, "seconds" | "samples" | "leadInSeconds"> {
  /** Default: 0.4. A turn is never longer than a sample. */
  readonly turnSeconds?: number | undefined;
  /** Derives a sample from its turns. */
  readonly figuresOf: (turns: readonly Turn[]) => Figures;
}

/** Lets the contenders work one at a time and in their order, until each has its samples. */
export async function takeTurns<Turn>(
  contenders: readonly Contender<Turn>[],
  schedule: Schedule<Turn>,
): Promise<Samples> {
  const { seconds, samples, leadInSeconds, figuresOf } = schedule;
  const runFor = async (totalSeconds: number): Promise<readonly Turn[][]> => {
    const cycles = Math.max(1, Math.round(totalSeconds / (schedule.turnSeconds ?? 0.4)));
    const turns = contenders.map((): Turn[] => []);
    for (let cycle = 0; cycle < cycles; cycle++) {
      for (const [index, contender] of contenders.entries()) {
        turns[index]?.push(await contender.turn(totalSeconds / cycles));
      }
    }
    return turns;
  };
  if (leadInSeconds > 0) await runFor(leadInSeconds);
  const all: Figures[][] = [];
  while (all.length < samples) all.push((await runFor(seconds / samples)).map(figuresOf));
  return Object.fromEntries(
    contenders.map(({ side }, index) => [side, all.map((sample) => sample[index] as Figures)]),
  );
}

/** Alternates between contenders whose work cannot be divided. Each turn is a sample. */
export function alternate(
  contenders: readonly Contender<Figures>[],
  samples: number,
): Promise<Samples> {
  const figuresOf = ([figures]: readonly Figures[]): Figures => figures as Figures;
  return takeTurns(contenders, { seconds: 0, samples, leadInSeconds: 0, figuresOf });
}

/** Adds up one field of several turns. */
export function totalOf<Field extends string>(
  turns: readonly Readonly<Record<Field, number>>[],
  field: Field,
): number {
  return turns.reduce((total, turn) => total + turn[field], 0);
}
