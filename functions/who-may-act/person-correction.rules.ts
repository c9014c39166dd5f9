import type { Seat } from "#schemas/registry/registry.ts";

/** The desk and reviewers may correct only a person whose current and future seats are all officers' seats. */
export const needsAdministratorToCorrect = (seats: readonly Seat[]): boolean =>
  seats.length === 0 || seats.some(({ role }) => role !== "officer");
