import * as z from "zod";
import { awards, type AwardCode, type NomineeKind, nationalAwards } from "./catalogue/awards.ts";
import { slots, type Slot } from "./catalogue/documents/slots.ts";
import { stages, type StageName, nationalStages } from "./catalogue/stages.ts";

const keyOfSchema = <Key extends string>(record: Readonly<Partial<Record<Key, unknown>>>) =>
  z
    .custom<Key>((value) => typeof value === "string" && Object.hasOwn(record, value), {
      error: `Expected one of ${Object.keys(record).join(", ")}`,
    })
    // JSON Schema cannot be derived from a custom check, so it is given here.
    .meta({ type: "string", enum: Object.keys(record) });

export const AwardCodeSchema = keyOfSchema<AwardCode>(awards);
/** The codes that the API publishes. Its clients may treat them as a closed list. */
export const NationalAwardCodeSchema = keyOfSchema<AwardCode>(nationalAwards);
/** The name of a document slot in a dossier. */
export const SlotSchema = keyOfSchema<Slot>(slots);
export const StageNameSchema = keyOfSchema<StageName>(stages);
export const NationalStageNameSchema = keyOfSchema<StageName>(nationalStages);
/** Whether a nominee is a unit or a person. */
export const NomineeKindSchema = z.enum(["collective", "individual"]) satisfies z.ZodType<NomineeKind>;
