import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";

/** The providers of both ways to confirm a report: signed in, and through the emailed link. */
export const confirmationProviders = [
  providers.clock,
  providers.hasher,
  providers.drawLetter,
  providers.files,
  providers.inspector,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.submissions,
];

export type ConfirmationDeps = DepsFrom<typeof confirmationProviders>;
