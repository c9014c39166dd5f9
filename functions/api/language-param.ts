import { Language } from "#schemas/primitives.ts";

/** Defines the parameter `language` of an operation whose answer has these `texts`. */
export const languageParam = (texts: string) =>
  Language.default("vi").describe(
    `The language of ${texts}. The default is \`en\` if the header Accept-Language begins with \`en\`.`,
  );

/** Gives the value that the header Accept-Language implies, if the operation has the parameter. */
export function implyLanguage(params: object, acceptLanguage = ""): { readonly language?: Language } {
  return "language" in params && /^en\b/iu.test(acceptLanguage) ? { language: "en" } : {};
}
