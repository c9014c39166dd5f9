import { countVacantSeats, findVacancies, type Staffing } from "#functions/work/registry/vacancies.rules.ts";
import { listRowsToConfirm } from "#schemas/law/legal-register.rules.ts";
import type { LegalRegister } from "#schemas/law/legal-register.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isPendingMerger } from "#schemas/rules/registry/merger.rules.ts";
import { formatShortDate, isInForce } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { daysOffMessages } from "../days-off/days-off.messages.ts";
import { lawMessages } from "../law/law.messages.ts";
import { registryMessages } from "../registry.messages.ts";
import { sectionMessages } from "./sections.messages.ts";
import { authorityMessages } from "./sections/authority.messages.ts";

/** The records from which the start page derives each subject's state. */
export type RegistryFacts = Staffing & {
  /** The year of `clusters`. */
  readonly year: number;
  readonly seasons: readonly Season[];
  readonly campaigns: readonly Campaign[];
  readonly regulations: readonly VoteRegulation[];
  readonly legalRegister: LegalRegister;
  readonly proposalCount: number;
};

/** A line of the start page. `id` is its anchor, which other pages and old emails link. */
type SectionLine = {
  readonly id?: string;
  readonly href: string;
  readonly title: string;
  readonly state?: string;
  /** The state asks for an act. */
  readonly isDue?: boolean;
};

type SectionGroup = { readonly title: string; readonly lines: readonly SectionLine[] };

/** Groups the sections by how often they are needed. Proposals are listed only while some are pending. */
export function describeSections(facts: RegistryFacts, language: Language, isAdministrator: boolean): SectionGroup[] {
  const { day, year, seats, clusters, campaigns, regulations, alliances, proposalCount } = facts;
  const { groups, titles, states, links } = sectionMessages[language];
  const registryText = registryMessages[language];

  const line = (id: string, title: string, state: string, query = ""): SectionLine => ({
    id,
    href: `${routes.registrySection(id)}${query}`,
    title,
    state,
  });
  const only = (isShown: boolean, ...lines: SectionLine[]) => (isShown ? lines : []);
  const countInForce = (records: readonly Parameters<typeof isInForce>[0][]) =>
    records.filter((record) => isInForce(record, day)).length;

  const members = new Set(clusters.flatMap((cluster) => cluster.members));
  const mergers = alliances.filter((alliance) => isPendingMerger(alliance, day));
  const [firstMerger] = mergers.map(({ from }) => from).toSorted();
  const toConfirm = listRowsToConfirm(facts.legalRegister, day).length;
  const proposals = line("proposals", authorityMessages[language].proposals, states.proposals(proposalCount));

  const often = [
    ...only(proposalCount > 0, { ...proposals, isDue: true }),
    line("roles", titles.roles, states.roles(seats.length, countVacantSeats(findVacancies(facts)))),
    line("organisations", registryText.organisations.title, registryText.organisations.hint),
    { href: routes.registryLog(), title: links.log, state: states.log },
  ];

  const yearly = [
    // These lines count national records, so they would tell a province that no season is open.
    ...only(
      facts.ownProvince === undefined || facts.seasons.length > 0,
      line("seasons", registryText.seasons.title, describeSeasons(facts, language)),
      line("clusters", titles.clusters, states.clusters(year, clusters.length, members.size), `?year=${year}`),
    ),
    line(
      "campaigns",
      registryText.campaigns.title,
      campaigns.length === 0 ? states.noCampaigns : states.campaigns(campaigns.length, countInForce(campaigns)),
    ),
    {
      href: routes.registryLaw(),
      title: lawMessages[language].title,
      state: states.law(toConfirm),
      isDue: toConfirm > 0,
    },
    ...only(isAdministrator, {
      href: routes.registryDaysOff(),
      title: daysOffMessages[language].title,
      state: states.daysOff,
    }),
  ];

  const rarely = [
    line("regulations", titles.regulations, states.regulations(countInForce(regulations))),
    line(
      "mergers",
      titles.mergers,
      firstMerger === undefined ? states.noMergers : states.mergers(mergers.length, formatShortDate(firstMerger)),
    ),
    ...only(
      isAdministrator,
      { href: routes.registryPersonalData(), title: links.personalData },
      { href: routes.registryProvince(), title: links.province },
      { href: routes.registryWebhooks(), title: links.webhooks },
    ),
    { id: "power", href: routes.registrySection("power"), title: links.power },
  ];

  return [
    { title: groups.often, lines: often },
    { title: groups.yearly, lines: yearly },
    { title: groups.rarely, lines: rarely },
  ];
}

function describeSeasons({ day, seasons }: RegistryFacts, language: Language): string {
  const { states } = sectionMessages[language];
  const open = seasons.filter(({ opens, closes }) => opens <= day && day <= closes);
  const [firstClosing] = open.map(({ closes }) => closes).toSorted();
  if (firstClosing !== undefined) return states.openSeasons(open.length, formatShortDate(firstClosing));
  const [next] = seasons
    .map(({ opens }) => opens)
    .filter((opens) => day < opens)
    .toSorted();
  return next === undefined ? states.noSeasons : states.nextSeason(formatShortDate(next));
}
