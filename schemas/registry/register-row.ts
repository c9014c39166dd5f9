import * as z from "zod";
import { EarlierAward } from "../earlier-awards/earlier-award.ts";
import { CertificateWording } from "../submissions/certificate-wording.ts";
import { PastAward } from "./registry.ts";

/** What the register shows of an entry. Its scan and its history are most of its size. */
export const ListedEntry = EarlierAward.pick({
  id: true,
  organisationId: true,
  nominee: true,
  nomineeKind: true,
  namesake: true,
  award: true,
  year: true,
  number: true,
  date: true,
  issuer: true,
  state: true,
  isInRegistryFile: true,
}).extend({ corrects: CertificateWording.pick({ position: true }).optional() });
export type ListedEntry = z.infer<typeof ListedEntry>;

/** Stands for the province of the national Alliance's own units, wherever they are based. */
export const nationalProvince = "";

/** `listedUnder` is the unit's province when the row was last written. */
const place = { listedUnder: z.string().optional() };

export const RegisterRow = z.union([ListedEntry.extend(place), PastAward.extend(place)]);
export type RegisterRow = z.infer<typeof RegisterRow>;
