import type { Play } from "./play.ts";

export const hourMs = 3_600_000;

/** Reads the new emails every hour, because their links may rightly expire before the wait ends. */
export async function wait({ world, settle }: Play, hours: number) {
  const { clock } = world.host;
  world.tell(`Let ${Math.round(hours)} hours pass`);
  const endMs = clock.now() + hours * hourMs;
  const firstMs = Math.ceil(clock.now() / hourMs) * hourMs + 60_000;
  const errors: unknown[] = [];
  for (let dueMs = firstMs; dueMs < endMs; dueMs += hourMs)
    clock.at(dueMs, () => settle().catch((error: unknown) => errors.push(error)));
  await clock.advance(endMs - clock.now());
  if (errors.length > 0) throw errors[0];
}
