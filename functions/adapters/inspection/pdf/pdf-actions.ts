import { isLocalPath, isProgram } from "../link-targets.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import { getDictValue, hasDictName, type PdfDictionary, type PdfValue } from "./pdf-reader.ts";

const maxDepth = 8;

/** Actions that change only what the viewer shows. */
const viewActions = new Set(["GoTo", "Named", "Hide", "ResetForm", "SetOCGState"]);

/** PDF viewers disagree on which duplicate key wins. */
export const hasUniqueKeys = ({ entries }: PdfDictionary): boolean =>
  new Set(entries.map(([key]) => key)).size === entries.length;

/**
 * One call of Acrobat's built-in field formats, with plain literals as arguments. Every form with a date, number or
 * total has these, and they can reach nothing but its fields.
 */
const fieldFormatCall =
  /^\s*AF(?:Date|Time|Number|Percent|Special|Range|Simple)_(?:Format|Keystroke|Validate|Calculate)(?:Ex)?\((?:"(?:[^"\\\r\n]|\\u[\da-fA-F]{4})*"|true|false|new Array ?\((?:"[^"\\\r\n]*"|[, ])*\)|[\d.,\s-])*\);?\s*$/u;

const maxFormatCallLength = 2000;

/** Creates the tests that tell harmless actions and entries of one PDF from active ones. */
export function createActionChecks(objects: PdfObjects) {
  /** Tests a value, or every revision of the object that it refers to. */
  const holds = (value: PdfValue, depth: number, test: (direct: PdfValue) => boolean): boolean =>
    depth <= maxDepth &&
    (value.kind === "reference"
      ? objects.values(value.number).every((target) => holds(target, depth + 1, test))
      : test(value));

  const isFieldFormat = (action: PdfDictionary): boolean => {
    const script = getDictValue(action, "JS");
    return (
      script?.kind === "string" &&
      script.text.length <= maxFormatCallLength &&
      fieldFormatCall.test(script.text) &&
      action.entries.every(([key]) => ["S", "JS", "Type"].includes(key)) &&
      hasUniqueKeys(action) &&
      hasDictName(action, "S", "JavaScript")
    );
  };

  /** Whether an action that runs without a click only shows a page or formats a field. */
  const isPassive = (value: PdfValue, depth = 0): boolean =>
    holds(value, depth, (action) => {
      if (action.kind !== "dictionary") return action.kind !== "number";
      if (isFieldFormat(action)) return true;
      const kinds = action.entries.filter(([key]) => key === "S").map(([, kind]) => kind);
      const chained = action.entries.filter(([key]) => key === "Next").map(([, next]) => next);
      return (
        kinds.length > 0 &&
        kinds.every((kind) => kind.kind === "name" && viewActions.has(kind.text)) &&
        chained.every((next) => holds(next, depth + 1, (one) => one.kind !== "array" && isPassive(one, depth + 1)))
      );
    });

  /** Whether a file specification names a document on the reader's computer. */
  const isLocalDocument = (value: PdfValue, depth = 0): boolean =>
    holds(value, depth, (file) => {
      if (file.kind === "dictionary")
        return file.entries.every(([key, inner]) => key === "Type" || isLocalDocument(inner, depth + 1));
      if (file.kind !== "string") return false;
      const path = file.text.replace(/^\u00fe\u00ff/u, "");
      return isLocalPath(path) && !isProgram(path.replaceAll("\0", ""));
    });

  return {
    isFieldFormat,
    isPassive,

    /** Whether every trigger of an additional-actions dictionary is passive. */
    areTriggersPassive: (value: PdfValue): boolean =>
      holds(value, 0, (triggers) =>
        triggers.kind === "dictionary" ? triggers.entries.every(([, action]) => isPassive(action)) : true,
      ),

    /** Whether an action is a link to another document on the reader's computer. */
    isLocalLink: (action: PdfDictionary): boolean => {
      const file = getDictValue(action, "F");
      return hasDictName(action, "S", "GoToR") && hasUniqueKeys(action) && file !== undefined && isLocalDocument(file);
    },

    /** Whether a value is null, or an empty dictionary or name tree, which many writers leave. */
    isEmpty: (value: PdfValue): boolean =>
      (value.kind !== "reference" || objects.values(value.number).length > 0) &&
      holds(value, 0, (direct) =>
        direct.kind === "dictionary"
          ? direct.entries.every(
              ([key, names]) => key === "Names" && names.kind === "array" && names.items.length === 0,
            )
          : direct.kind === "word" && direct.text === "null",
      ),
  };
}

export type ActionChecks = ReturnType<typeof createActionChecks>;
