import type { LocalDate } from "../primitives.ts";
import { type AwardCode, getAward, grantedAs } from "./awards.ts";

/** Vietnamese names that awards had up to a day, oldest first. The catalogue holds the current one. */
const formerNames: readonly { award: AwardCode; until: LocalDate; name: string }[] = [
  // Renamed by the Law on Emulation and Commendation of 2022.
  { award: "FIGHTER_SECTOR", until: "2023-12-31", name: "Chiến sỹ thi đua ngành" },
  { award: "FIGHTER_BASE", until: "2023-12-31", name: "Chiến sỹ thi đua cơ sở" },
];

/** Returns the Vietnamese name that a document of the given day prints for an award. */
export const awardNameOn = (award: AwardCode, day: LocalDate): string =>
  formerNames.find((row) => row.award === grantedAs(award) && day <= row.until)?.name ?? getAward(award).name.vi;

/** Returns every Vietnamese name that an award has had, oldest first. */
export const listAwardNames = (award: AwardCode): readonly string[] => [
  ...formerNames.flatMap((row) => (row.award === grantedAs(award) ? [row.name] : [])),
  getAward(award).name.vi,
];
