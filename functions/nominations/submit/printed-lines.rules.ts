import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { wordAwardee } from "#schemas/rules/decisions/unit-names.rules.ts";
import { wordMerit } from "#schemas/rules/wording/merit-wording.rules.ts";
import { wordProvincialLine } from "#schemas/rules/wording/provincial-line.rules.ts";
import { upperFirst } from "#schemas/values/letter-case.ts";
import { addressHolder } from "../letters/certificate.rules.ts";

export type TypedLine = Pick<Nomination, "merit" | "nominee">;

/** What a certificate says of its holder. */
export type PrintedLine = { readonly name: string; readonly about: string; readonly merit: string | undefined };

/** Takes the steps that a national decision takes. `locality` is the owner's province with today's rank. */
export function previewDecisionLines(
  typed: readonly TypedLine[],
  owner: Organisation,
  locality: string,
): PrintedLine[] {
  const { name: organisationName, province } = owner;
  const awardees = typed.map(({ nominee, merit }) =>
    wordAwardee({ nominationId: "", nominee, merit, organisationName, province }, owner),
  );
  return formatAwardeeLines({ awardees, localities: { [province]: locality } }, [owner]).map((line, index) => ({
    name: addressHolder(line.name, typed[index]?.nominee),
    about: [line.kind, line.place].filter(Boolean).join(", "),
    merit: line.merit,
  }));
}

/** Takes the steps that an alliance's commendation or submission takes. */
export const previewProvincialLines = (
  typed: readonly TypedLine[],
  owner: Organisation,
  alliance: Parameters<typeof wordProvincialLine>[2],
): PrintedLine[] =>
  typed.map(({ nominee, merit }) => {
    const { name, about } = wordProvincialLine(nominee, owner, alliance);
    return { name: addressHolder(name, nominee), about: upperFirst(about), merit: merit && wordMerit(merit, owner) };
  });
