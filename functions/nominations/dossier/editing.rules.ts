import type { NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination, NominationDetails } from "#schemas/nominations/nomination.ts";
import { isChosen } from "../stages/chosen.rules.ts";

export type DetailField = keyof NominationDetails;

type Editable = Pick<Nomination, "state" | "nominee" | "returnReasons" | "current" | "route">;

/**
 * Returns the fields that an officer may edit now. After submission the name is locked, unless the
 * dossier was returned because of its text and no vote has chosen it, so that one nominee cannot be
 * swapped for another.
 */
export const editableFields = (nomination: Editable): readonly DetailField[] => {
  const { state, nominee, returnReasons } = nomination;
  const textFields: readonly DetailField[] =
    nominee.kind === "individual" ? ["position", "achievements", "earlierAwards"] : ["achievements", "earlierAwards"];
  switch (state) {
    case "draft":
      return ["nomineeName", ...textFields];
    case "returned":
      return returnReasons.some(({ slot }) => slot === undefined) && !isChosen(nomination)
        ? ["nomineeName", ...textFields]
        : textFields;
    case "in-stage":
    case "closed":
      return [];
  }
};

/** A returned dossier whose name is locked still allows the correction of a typo in it. */
export const allowsOnlyTypoInName = (nomination: Editable): boolean =>
  nomination.state === "returned" && !editableFields(nomination).includes("nomineeName");

/** Checks whether a nomination's text and files may be edited: it is a draft or was returned. */
export const isEditable = ({ state }: Pick<Nomination, "state">): boolean => state === "draft" || state === "returned";

export const getNominationDetails = ({
  nominee,
  achievements,
  earlierAwards,
}: Pick<Nomination, "nominee" | "achievements" | "earlierAwards">): NominationDetails => ({
  nomineeName: nominee.name,
  position: nominee.position ?? "",
  achievements,
  earlierAwards,
});

export type NominationUpdate = { readonly after: Nomination; readonly events: readonly NewEvent[] };
