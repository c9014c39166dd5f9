import type { LocalDate } from "#schemas/primitives.ts";
import { type Affiliation, PersonRole } from "#schemas/registry/registry.ts";
import { SeatEvent, Proposal } from "#schemas/registry/seat-change.ts";
import { affiliationsOfCorrection, mayAffiliate } from "#schemas/rules/registry/affiliations.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

export type Appointment = {
  readonly term: PersonRole;
  /** When it was made. The term may begin later. */
  readonly day: LocalDate;
  /** The number of its log event, or a fraction between two if it has none. */
  readonly position: number;
  /** The seats that the person held just before. */
  readonly heldTerms: readonly PersonRole[];
};

type AccountHistory = {
  readonly appointments: readonly Appointment[];
  readonly corrections: readonly { position: number; affiliations: Affiliation[] }[];
};

type Entry = SeatEvent & { readonly day: LocalDate; readonly proposal: Proposal | undefined };

/** Reads the registry log once. The result places a person's terms and corrections in its order. */
export async function loadAccountHistories(
  table: WorkTable,
): Promise<(personId: string, terms: readonly PersonRole[]) => AccountHistory> {
  const log = await loadEntries(table);
  const [byRecipient, byLeaver, byCorrected] = (["to", "from", "person"] as const).map((name) =>
    Map.groupBy(log, ({ facts }) => facts[name]),
  );
  return (personId, terms) => {
    const received = byRecipient?.get(personId) ?? [];
    const namings = received.flatMap(toStandInNaming);
    const stored = terms
      .filter((term) => !term.isStandIn || !namings.some(({ entry }) => isAbout(entry, term)))
      .map((term) => {
        const entry = received.findLast((one) => isAbout(one, term) && one.day === term.from);
        const position = entry?.number ?? (log.findLast(({ day }) => day < term.from)?.number ?? 0) + 0.5;
        return { entry, term, day: term.from, position };
      });
    const listHeld = (day: LocalDate, position: number) => {
      // A term that ends at once is stored as ending on the day before.
      const endings = (byLeaver?.get(personId) ?? []).filter((one) => one.day === day && one.number > position);
      return stored
        .filter((one) => one.position <= position)
        .map(({ term }) => term)
        .filter((term) => isInForce(term, day) || endings.some((one) => isAbout(one, term)));
    };
    return {
      appointments: [...stored, ...namings]
        .filter(({ entry, term }) => mayAffiliate(term) && (entry !== undefined || !isCopy(term, terms)))
        .map(({ term, day, position }) => ({
          term,
          day,
          position,
          heldTerms: listHeld(day, position),
        })),
      corrections: (byCorrected?.get(personId) ?? []).map((entry) => ({
        position: entry.number,
        affiliations: replayCorrection(personId, entry),
      })),
    };
  };
}

async function loadEntries(table: WorkTable): Promise<Entry[]> {
  const events = await table.queryAll(SeatEvent, {
    partition: keys.seatLogHead().PK,
    prefix: "EVENT#",
  });
  return Promise.all(
    events
      .filter(({ kind }) => ["appointed", "passed", "ended", "corrected"].includes(kind))
      .map(async (event) => {
        const id = event.facts["proposal"];
        const proposal = id === undefined ? undefined : await table.get(Proposal, keys.seatProposal(id));
        return { ...event, day: toLocalDate(event.at), proposal };
      }),
  );
}

const isAbout = ({ facts }: Entry, { role, organisationId }: PersonRole): boolean =>
  facts.organisation === organisationId && (facts.role ?? "").split(" ").includes(role);

/** A merger continues a term at the new alliance, and does not count as a new appointment. */
const isCopy = (term: PersonRole, terms: readonly PersonRole[]): boolean =>
  terms.some(
    ({ role, organisationId, from, givenBy }) =>
      role === term.role &&
      organisationId !== term.organisationId &&
      from <= term.from &&
      givenBy?.join() === term.givenBy?.join(),
  );

/** The stored term does not say when its stand-in was named, and a later term may have replaced it. */
function toStandInNaming(entry: Entry) {
  const { kind, facts, actor, proposal, day, number } = entry;
  if (kind !== "appointed" || facts.until === undefined || actor.kind !== "person") return [];
  const from = proposal?.standsIn?.from ?? day;
  const term = PersonRole.parse({
    role: facts.role,
    organisationId: facts.organisation,
    personId: facts.to,
    from: from > day ? from : day,
    givenBy: [...(proposal ? [proposal.by.personId] : []), actor.personId],
    isStandIn: true,
  });
  return [{ entry, term, day, position: number }];
}

function replayCorrection(personId: string, entry: Entry): Affiliation[] {
  const { kind, facts, actor, proposal, day } = entry;
  const { fromName = "", fromEmail = "", toName = "", email = "" } = facts;
  if (kind !== "corrected" || actor.kind !== "person") return [];
  return affiliationsOfCorrection({
    personId,
    was: { name: fromName, email: fromEmail },
    now: { name: toName, email },
    by: proposal?.by.personId ?? actor.personId,
    approvedBy: proposal && actor.personId,
    day,
  });
}
