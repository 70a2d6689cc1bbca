/** A float times 10^12 is still exact in a double. */
const exactScaleMax = 1e12;

/** Returns the shortest decimal that identifies a float: 19.99, and not 19.989999771118164. */
export function widenFloat(float: number): number {
  const size = Math.abs(float);
  // Arithmetic is much faster than text. From 2^24 on, a whole number can have needless digits.
  const scaleMax = size < 2 ** 24 ? exactScaleMax : 0;
  for (let scale = 1; scale <= scaleMax; scale *= 10) {
    const rounded = Math.round(size * scale) / scale;
    if (Math.fround(rounded) === size) return Math.sign(float) * rounded;
  }
  for (let digits = 1; digits <= 9; digits++) {
    const rounded = Number(float.toPrecision(digits));
    if (Math.fround(rounded) === float) return rounded;
  }
  return float;
}
