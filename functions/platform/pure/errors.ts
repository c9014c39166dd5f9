/** The input is malformed (HTTP 400). The message is never shown to the user verbatim. */
export class InvalidInput extends Error {
  override readonly name = "InvalidInput";
}

/** The record does not exist, or the caller may not know that it does (HTTP 404). */
export class NotFound extends Error {
  override readonly name = "NotFound";
}

/** The caller is not allowed to do this (HTTP 403). */
export class Forbidden extends Error {
  override readonly name = "Forbidden";
}

/** An optimistic lock failed because another writer came first (HTTP 409). Reading again and retrying may succeed. */
export class StaleWrite extends Error {
  override readonly name = "StaleWrite";
}

/** The record's current state does not allow this action (HTTP 409). */
export class IllegalMove extends Error {
  override readonly name = "IllegalMove";
}

/** Stored content fails its integrity check and must not be shown (HTTP 410). */
export class Altered extends Error {
  override readonly name = "Altered";
}

/** A record would exceed what the database can store (HTTP 413). Retrying cannot succeed. */
export class TooLarge extends Error {
  override readonly name = "TooLarge";
}

/** A service did not respond (HTTP 503). Retrying may succeed. */
export class Unavailable extends Error {
  override readonly name = "Unavailable";
}

/** The data does not have this release's format yet. It keeps the name `Unavailable`, which the state machines retry. */
export class UpgradeRunning extends Unavailable {
  override readonly message = "An upgrade has not yet committed this release's data format";
}
