export const splitIntoBatches = <Item>(items: readonly Item[], size: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));

/**
 * Maps items through an async function in concurrent batches and returns the results in order. If one fails, the rest
 * of its batch settles before the error is thrown, so a retry never overlaps with it.
 */
export async function mapInBatches<Item, Result>(
  items: readonly Item[],
  mapper: (item: Item) => Promise<Result>,
  batchSize = 12,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < items.length; start += batchSize) {
    const batch = items.slice(start, start + batchSize).map(mapper);
    await Promise.allSettled(batch);
    results.push(...(await Promise.all(batch)));
  }
  return results;
}
