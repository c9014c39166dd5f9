/**
 * The only handlers that accept an old sign-in, which a stranger may have found on a lost phone. Add a handler
 * only if all that it lets an officer read or do is her unit's work on dossiers. An audience is too wide a test,
 * because a bloc's leader is only an officer, and runs votes.
 */
export const oldSignInHandlers: ReadonlySet<string> = new Set([
  "show-home",
  "show-help",
  "sign-out",

  "register-unit",

  "list-nominations",
  "start-nomination",
  "show-dossier",
  "describe-nomination",
  "score-self",
  "collect-files",
  "open-file",
  "ask-to-confirm",
  "manage-report-confirmation",
  "submit-nomination",
  "print-return-notice",
  "handle-questions-page",
  "withdraw-nomination",
  "print-certificates",
  "download-awardees",

  "upload-people-list",
  "nominate-people",
  "collect-list-files",
  "open-list-file",

  "list-entries",
  "enter-award",
  "show-entry",
  "answer-entry",
  "open-scan",
]);
