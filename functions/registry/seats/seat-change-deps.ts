import * as providers from "#functions/adapters/providers.ts";

/** What every change of seats needs: it is logged, moves the holder's links and emails, and may change a vote's voters. */
export const seatChangeDependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
  providers.taskSources,
];
