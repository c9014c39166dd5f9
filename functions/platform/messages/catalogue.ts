import type { Language } from "#schemas/primitives.ts";

/**
 * Defines a message catalogue in both languages. The Vietnamese one sets the shape, so a missing or extra English key
 * is a compile error.
 */
export const defineMessages = <Messages>(translations: {
  readonly vi: Messages;
  readonly en: NoInfer<Messages>;
}): Readonly<Record<Language, Messages>> => translations;
