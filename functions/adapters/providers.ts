/*
 * Connects ports to adapters. Tree shaking leaves only the providers that a function uses. They are in several files
 * because a bundle is split into chunks by file: a cold start loads the files that its first page uses, and not the
 * adapters of its other pages.
 */
export * from "./providers/access.ts";
export * from "./providers/api.ts";
export * from "./providers/ballots.ts";
export * from "./providers/calendar.ts";
export * from "./providers/decisions.ts";
export * from "./providers/documents.ts";
export * from "./providers/format-marker.ts";
export * from "./providers/mail.ts";
export * from "./providers/maintenance.ts";
export * from "./providers/nominations.ts";
export * from "./providers/office-files.ts";
export * from "./providers/own-alliance.ts";
export * from "./providers/passkeys.ts";
export * from "./providers/personal-data.ts";
export * from "./providers/qr-codes.ts";
export * from "./providers/registry.ts";
export * from "./providers/registry-changes.ts";
export * from "./providers/sessions.ts";
export * from "./providers/signatures.ts";
export * from "./providers/system.ts";
export * from "./providers/uploads.ts";
export * from "./providers/work.ts";
export * from "./providers/workflows.ts";
