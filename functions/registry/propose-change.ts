import { seatRules } from "../../schemas/catalogue/seat-rules.ts";
import type { SigningForm } from "../../schemas/catalogue/signing-forms.ts";
import type { Id } from "../../schemas/primitives.ts";
import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { Person, PersonRole, Seat } from "../../schemas/registry.ts";
import type { NewSeatEvent, SeatProposal } from "../../schemas/seat-change.ts";
import { dayBefore, endOfDay } from "../../schemas/values/dates.ts";
import { StaleWrite } from "../platform/pure/errors.ts";
import { actorIn } from "../platform/pure/permissions.ts";
import { dueAfter } from "../../schemas/values/working-days.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import { endingProposed } from "./ending.mails.ts";
import { mergerProposed } from "./merger.mails.ts";
import { mergerFacts, type Merger } from "../../schemas/rules/merger.rules.ts";
import { seatFacts } from "./pass-seat.ts";
import { loadProposalState } from "./proposal-state.ts";
import { seatProposed } from "./seat-changes.mails.ts";
import { regulationFacts } from "./regulate/regulation.rules.ts";
import { regulationProposed } from "./regulation.mails.ts";
import { secondVoices } from "./second-word.ts";

/**
 * What an administrator wants; `shown` tells one showing of the form from the next. Nobody leaves a seat that is
 * one more.
 */
type Wanted = {
  readonly by: { readonly person: Person; readonly seat: PersonRole };
  readonly seat: Seat;
  readonly leaving?: Person;
  readonly next: Person;
  readonly signsAs: SigningForm | undefined;
  readonly reason: string;
  readonly shown: string;
  readonly removes?: "passkeys";
  readonly corrects?: SeatProposal["corrects"];
  readonly merges?: Merger;
  readonly regulates?: SeatProposal["regulates"];
  readonly ends?: SeatProposal["ends"];
};

/** `nobody`: there is no second person who might agree, so nothing was written. */
type Proposed =
  | { readonly outcome: "proposed"; readonly proposal: SeatProposal }
  | { readonly outcome: "nobody" };

/**
 * Records that a deciding seat shall change hands, which changes nothing yet, and asks everybody who may
 * agree. Safe to repeat: the same form makes one proposal, and nobody is mailed twice.
 */
export const proposeChange =
  (
    world: Pick<World, "clock" | "digester" | "mailer" | "publicUrl" | "registry" | "seatChanges">,
  ) =>
  async (wanted: Wanted): Promise<Proposed> => {
    const proposal = proposalOf(world, wanted);
    const voices = await secondVoices(world)(proposal);
    if (voices.length === 0) return { outcome: "nobody" };
    const { by, leaving, next, reason, corrects, ends } = wanted;
    const facts = namedInLog(proposal) ?? seatFacts(proposal.seat, leaving, next);
    const mails = await asking(world, proposal, leaving, voices);
    const event: NewSeatEvent = {
      kind: "proposed",
      at: proposal.at,
      actor: actorIn(by.seat),
      facts: {
        ...facts,
        reason,
        proposal: proposal.id,
        ...(corrects && { fromEmail: corrects.email }),
        ...(ends !== undefined && { until: ends }),
      },
    };
    try {
      await world.seatChanges.save(proposal, event, mails);
    } catch (error) {
      const earlier = error instanceof StaleWrite && (await world.seatChanges.find(proposal.id));
      if (!earlier) throw error;
      // The same form was sent before. If that proposal is void, this one needs an id of its own.
      if ((await loadProposalState(world, earlier)) === "changed")
        return proposeChange(world)({ ...wanted, shown: `${wanted.shown}+` });
    }
    await world.mailer.send(...mails);
    return { outcome: "proposed", proposal };
  };

/** How the log names a proposal by which no seat changes hands. */
export const namedInLog = ({
  merges,
  regulates,
  reason,
}: SeatProposal): Readonly<Record<string, string>> | undefined =>
  merges ? mergerFacts(merges, reason) : regulates && regulationFacts(regulates);

const proposalOf = (
  { clock, digester }: Pick<World, "clock" | "digester">,
  wanted: Wanted,
): SeatProposal => {
  const {
    by,
    seat,
    leaving,
    next,
    signsAs,
    reason,
    shown,
    removes,
    corrects,
    merges,
    regulates,
    ends,
  } = wanted;
  const at = clock.now();
  const { role, organisationId } = seat;
  const from = leaving?.id;
  const named = [
    role,
    organisationId,
    from,
    next.email,
    signsAs,
    reason,
    by.person.id,
    shown,
    next.name,
    ...(merges ? [JSON.stringify(merges)] : []),
    ...(regulates ? [JSON.stringify(regulates)] : []),
    ...(ends === undefined ? [] : [ends]),
  ];
  const expires = dueAfter(at, seatRules.workingDaysToAgree);
  const last = regulates?.from ?? (merges?.undone && dayBefore(merges.heir.from));
  const lastDay = last && endOfDay(last);
  return {
    id: `h-${digester(JSON.stringify(named)).slice(0, 16)}` satisfies Id,
    seat: { role, organisationId },
    reason,
    at,
    version: 0,
    ...(from !== undefined && { from }),
    ...(signsAs !== undefined && { signsAs }),
    ...(removes !== undefined && { removes }),
    ...(corrects !== undefined && { corrects }),
    ...(merges && { merges }),
    ...(regulates && { regulates }),
    ...(ends !== undefined && { ends }),
    to: { personId: next.id, name: next.name, email: next.email },
    by: { personId: by.person.id, name: by.person.name, email: by.person.email },
    // Agreed to later, a rule would not hold from its day on, and a merger could not be taken back.
    expires: lastDay !== undefined && lastDay < expires ? lastDay : expires,
  };
};

/** A mail with a link of its own for everybody who may give the second word. */
const asking = async (
  { registry, publicUrl }: Pick<World, "publicUrl" | "registry">,
  proposal: SeatProposal,
  from: Person | undefined,
  voices: readonly SeatHolder[],
): Promise<Mail[]> => {
  const body = await registry.organisation(proposal.seat.organisationId);
  const facts = { proposal, organisation: body?.name ?? "", fromName: from?.name };
  const url = `${publicUrl}/seat/${linkPlace}`;
  const proposed = mailFor(proposal);
  return voices.map(({ person, role }) => ({
    ...proposed(facts, person, url),
    link: {
      purpose: "seat",
      subjectId: proposal.id,
      occasion: 1,
      personId: person.id,
      email: person.email,
      expires: proposal.expires,
      role: role.role,
      organisationId: role.organisationId,
    },
  }));
};

const mailFor = ({ merges, regulates, ends }: SeatProposal) => {
  if (merges) return mergerProposed;
  if (regulates) return regulationProposed;
  return ends === undefined ? seatProposed : endingProposed;
};
