import type { Person } from "../../../schemas/registry.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { challengeFor } from "../../platform/pure/challenge.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { IllegalMove, InvalidInput, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { endingRefused } from "../ending.mails.ts";
import { mergerRefused } from "../merger.mails.ts";
import { loadProposalState } from "../proposal-state.ts";
import { regulationRefused } from "../regulation.mails.ts";
import { rehearse } from "../rehearse.ts";
import { seatRefused } from "../seat-changes.mails.ts";
import { secondVoices } from "../second-word.ts";
import { type Answering, carryOut, followAnswer, recordAnswer } from "./carry-out.ts";
import { ProposalPage } from "./proposal.page.tsx";

type LinkVisit = Pick<Visit, "method" | "form" | "frame" | "query"> & { readonly token: string };

/** The second word on who gets a deciding seat, by mailed link: shown on GET, given on POST, once. */
export const answerProposal =
  (world: Answering) =>
  async (visit: LinkVisit): Promise<Reply> => {
    const { frame, method, form, token, query } = visit;
    const { registry, passkeys } = world;
    const today = dayOf(world.clock.now());
    const link = await world.links.find(token);
    if (link?.purpose !== "seat") throw new NotFound("link");
    const proposal = await world.seatChanges.find(link.subjectId);
    if (!proposal) throw new NotFound("link");
    const [holders, state, from, body] = await Promise.all([
      registry.holdersOf(proposal.seat, today),
      loadProposalState(world, proposal),
      proposal.from === undefined ? undefined : registry.person(proposal.from),
      registry.organisation(proposal.seat.organisationId),
    ]);
    const facts = {
      organisation: body?.name ?? "",
      fromName: from ? from.name : proposal.from,
      today,
    };
    const holding = holders.find(({ person }) => person.id === proposal.from);
    if (state !== "waiting") {
      // Whoever comes back heals what was recorded and not passed on.
      if (method === "POST") await followAnswer(world, proposal, from);
      return method === "POST"
        ? seeOther(frame.path)
        : show(ProposalPage({ frame, proposal, ...facts, state }));
    }

    const followed = await followLink(world)(token, "seat");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const [voices, ownPasskeys] = await Promise.all([
      secondVoices(world)(proposal),
      passkeys.of(link.personId),
    ]);
    const voice = voices.find(({ person }) => person.id === link.personId);
    if (!voice) return showDeadLink(world)(frame, "role-passed");
    const allow = ownPasskeys.map(({ id }) => id);
    const about = [proposal.id, proposal.version, "agreed"];
    const proof = { challenge: challengeFor(world.digester, token, about), allow };
    const shown = { frame, proposal, ...facts, state, ...(allow.length > 0 && { proof }) };
    const { regulates } = proposal;
    const proposed = async (
      problem: { readonly unproven?: true; readonly unanswered?: true } = {},
    ) => {
      const rehearsal = regulates && (await rehearse(world)(regulates, query.get("after") ?? ""));
      return ProposalPage({ ...shown, rehearsal, ...problem });
    };
    if (method === "GET") return show(await proposed());

    const given = form.getAll("answer").join();
    if (given === "") return show(await proposed({ unanswered: true }), 422);
    if (given !== "agreed" && given !== "refused") throw new InvalidInput("answer");
    const answered = form.getAll("proof").join();
    if (
      given === "agreed" &&
      allow.length > 0 &&
      !(await passkeys.prove(link.personId, answered, proof.challenge))
    ) {
      return show(await proposed({ unproven: true }), 409);
    }
    const answer = { given, by: nameOf(voice.person), at: world.clock.now() } as const;
    try {
      if (given === "agreed") await carryOut(world, { ...proposal, answer }, link, holding);
      else await recordAnswer(world, "refused", { ...proposal, answer }, link, from);
    } catch (error) {
      // Somebody else answered at the same moment: the page says what stands.
      if (!(error instanceof StaleWrite || error instanceof IllegalMove)) throw error;
      return seeOther(frame.path);
    }
    if (given === "agreed") {
      await followAnswer(world, { ...proposal, answer }, from);
    } else {
      const proposer = await registry.person(proposal.by.personId);
      const told = { proposal, ...facts };
      const refused = refusalOf(proposal);
      if (proposer) await world.mailer.send(refused(told, proposer, voice.person.name));
    }
    return seeOther(frame.path);
  };

const refusalOf = ({ merges, regulates, ends }: SeatProposal) => {
  if (merges) return mergerRefused;
  if (regulates) return regulationRefused;
  return ends === undefined ? seatRefused : endingRefused;
};

const nameOf = ({ id, name }: Person) => ({ personId: id, name });

export const handler = page({
  name: "answer-proposal",
  for: "link",
  run: inject(
    [
      providers.ballotBoxes,
      providers.clock,
      providers.decisions,
      providers.digester,
      providers.links,
      providers.mailer,
      providers.mailRecords,
      providers.nominations,
      providers.passkeys,
      providers.publicUrl,
      providers.registry,
      providers.seatChanges,
      providers.seating,
      providers.sessions,
    ],
    answerProposal,
  ),
});
