/** Returns up to three of the `known` names of which `name` may be a misspelling, closest first. */
export function nearestNames(name: string, known: readonly string[]): readonly string[] {
  const distanceMax = Math.max(2, Math.floor(name.length / 4));
  return known
    .filter((candidate) => Math.abs(candidate.length - name.length) <= distanceMax)
    .sort()
    .map((candidate) => ({ candidate, distance: editDistance(name, candidate, distanceMax) }))
    .filter(({ distance }) => distance <= distanceMax)
    .sort((a, b) => a.distance - b.distance)
    .slice(0, 3)
    .map(({ candidate }) => candidate);
}

/**
 * Returns the Levenshtein distance, or Infinity as soon as it must exceed `distanceMax`. The early
 * exit matters because one request may contain thousands of unknown names.
 */
function editDistance(from: string, to: string, distanceMax: number): number {
  const row: number[] = [];
  for (let j = 0; j <= to.length; j++) row.push(j);
  for (let i = 1; i <= from.length; i++) {
    let diagonal = i - 1;
    let least = i;
    row[0] = i;
    for (let j = 1; j <= to.length; j++) {
      const changed = diagonal + (from[i - 1] === to[j - 1] ? 0 : 1);
      diagonal = row[j] as number;
      row[j] = Math.min(changed, diagonal + 1, (row[j - 1] as number) + 1);
      least = Math.min(least, row[j] as number);
    }
    if (least > distanceMax) return Number.POSITIVE_INFINITY;
  }
  return row[to.length] as number;
}
