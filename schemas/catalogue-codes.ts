import * as z from "zod";
import { awards, type AwardCode, type NomineeKind } from "./catalogue/awards.ts";
import { slots, type Slot } from "./catalogue/documents/slots.ts";
import { stages, type StageName } from "./catalogue/stages.ts";

const keyOfSchema = <Key extends string>(record: Readonly<Record<Key, unknown>>) =>
  z
    .custom<Key>((value) => typeof value === "string" && Object.hasOwn(record, value))
    // JSON Schema cannot be derived from a custom check, so it is given here.
    .meta({ type: "string", enum: Object.keys(record) });

export const AwardCodeSchema = keyOfSchema<AwardCode>(awards);
/** The name of a document slot in a dossier. */
export const SlotSchema = keyOfSchema<Slot>(slots);
export const StageNameSchema = keyOfSchema<StageName>(stages);
/** Whether a nominee is a unit or a person. */
export const NomineeKindSchema = z.enum([
  "collective",
  "individual",
]) satisfies z.ZodType<NomineeKind>;
