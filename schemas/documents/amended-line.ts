import * as z from "zod";
import { NonEmptyString } from "../primitives.ts";

/** Today's wording of one part of a line, and the short citation of the amendment that gave it. */
const AmendedPart = z.object({ to: NonEmptyString, citation: NonEmptyString });

/** The parts of an awardee's line that amendments have changed. `kind` is the post, and `place` the unit and address. */
export const AmendedLine = z.object({ name: AmendedPart, kind: AmendedPart, place: AmendedPart }).partial();
export type AmendedLine = z.infer<typeof AmendedLine>;
