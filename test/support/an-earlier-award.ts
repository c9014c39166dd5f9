import type { Deps } from "#functions/ports/deps.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { anId } from "./a-session.ts";

const author = { id: "hoa", name: "Người khai", email: "nguoi-khai@htx.example" };

/** A person's award from before the system, which waits for its confirmation. */
export const anEarlierAward = (number: number, fields: Partial<EarlierAward> = {}): EarlierAward => ({
  id: anId("e", number),
  organisationId: "htx-po-ko",
  nomineeKind: "individual",
  nominee: `Thành viên số ${number}`,
  award: "COMMENDATION",
  year: 2021,
  number: `${number}/QĐ`,
  date: "2021-12-01",
  issuer: "Cơ quan mẫu",
  files: [],
  state: "waiting",
  entered: { by: author, at: "2022-01-05T02:00:00.000Z" },
  version: 0,
  ...fields,
});

/** Stores confirmed awards with their events in the log of roles, as the confirmation of an old register does. */
export async function confirmEarlierAwards(
  { earlierAwards }: Pick<Deps, "earlierAwards">,
  count: number,
  firstNumber = 1,
): Promise<void> {
  for (let number = firstNumber; number < firstNumber + count; number += 1) {
    const entry = anEarlierAward(number, { state: "confirmed" });
    const facts = { organisation: entry.organisationId, name: entry.nominee };
    await earlierAwards.save(entry, { actor: { kind: "system" }, facts });
  }
}
