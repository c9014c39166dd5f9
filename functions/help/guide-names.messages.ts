import { lateAdmissionMessages } from "#functions/campaigns/late/late.messages.ts";
import { launchMessages } from "#functions/campaigns/launch/launch.messages.ts";
import { awardeeConcernMessages } from "#functions/decisions/concerns/awardee-concerns.messages.ts";
import { spellingMessages } from "#functions/decisions/document/spelling.messages.ts";
import { signingMessages } from "#functions/decisions/external/signing.messages.ts";
import { decisionDetailMessages } from "#functions/decisions/record/decision.messages.ts";
import { replacementMessages } from "#functions/decisions/replace/replacement.messages.ts";
import { remindLateMessages } from "#functions/desk/actions/remind-late/remind-late.messages.ts";
import { earlierAwardMessages } from "#functions/earlier-awards/earlier-awards.messages.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { warningMessages } from "#functions/nominations/eligibility/warnings.messages.ts";
import { reviewListMessages } from "#functions/nominations/review/list/review-list.messages.ts";
import { reviewMessages } from "#functions/nominations/review/review.messages.ts";
import { pendingReviewMessages } from "#functions/nominations/stages/waiting.messages.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { type Audience, audiences } from "#functions/platform/pure/audiences.ts";
import { daysOffMessages } from "#functions/registry/days-off/days-off.messages.ts";
import { lawMessages } from "#functions/registry/law/law.messages.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { standInMessages } from "#functions/registry/seats/stand-in/stand-in.messages.ts";
import { approvalMessages } from "#functions/registry/second-approval/agree.messages.ts";
import { setupMessages } from "#functions/registry/setup/setup.messages.ts";
import { sectionMessages } from "#functions/registry/show/sections.messages.ts";
import { resultsMessages } from "#functions/reports/results/results.messages.ts";
import { seasonMessages } from "#functions/seasons/season.messages.ts";
import { signedMinutesMessages } from "#functions/votes/minutes/signed-minutes.messages.ts";
import { sessionActionMessages } from "#functions/votes/session/manage/session-actions.messages.ts";
import { openingMessages } from "#functions/votes/session/open/opening.messages.ts";
import { sessionMessages } from "#functions/votes/session/sessions.messages.ts";
import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";

export type HelpLink = readonly [label: string, href: string, audience?: Audience];

/** The pages that the desk's guide links to, under the names that lead to them in the product. */
export function namePages(language: Language) {
  const { nav } = uiMessages[language];
  const { titles, links } = sectionMessages[language];
  const { desk, administrators, dossierAuthors, reportReaders, reviewers } = audiences;
  return {
    home: [nav.home, routes.home()],
    registry: [nav.registry, routes.registry(), desk],
    roles: [titles.roles, routes.registrySection("roles"), desk],
    clusters: [titles.clusters, routes.registrySection("clusters"), desk],
    regulations: [titles.regulations, routes.registrySection("regulations"), desk],
    law: [lawMessages[language].title, routes.registryLaw(), desk],
    earlierAwards: [earlierAwardMessages[language].title, routes.earlierAwards(), dossierAuthors],
    seasons: [nav.seasons, routes.deskSeason(), reportReaders],
    newSeason: [links.newSeason, routes.newSeason(), desk],
    daysOff: [daysOffMessages[language].title, routes.registryDaysOff(), administrators],
    campaigns: [nav.campaigns, routes.campaigns(), desk],
    newCampaign: [launchMessages[language].title, routes.newCampaign(), desk],
    board: [nav.desk, routes.desk(), desk],
    remind: [remindLateMessages[language].title, routes.deskRemind(), desk],
    sessions: [nav.sessions, routes.sessions()],
    decisions: [nav.decisions, routes.decisions(), desk],
    reports: [nav.reports, routes.resultsReport(), reportReaders],
    standIn: [standInMessages[language].title, routes.standIn()],
    province: [nav.province, routes.provinceSeasons(), reviewers],
  } as const satisfies Record<string, HelpLink>;
}

/** The guide quotes each label from its own page's messages, so that the two cannot drift apart. */
export const nameButtons = (language: Language) => ({
  checklist: setupMessages[language].title,
  confirmLaw: lawMessages[language].confirmed,
  launch: launchMessages[language].act,
  admitLate: lateAdmissionMessages[language].title,
  season: seasonMessages[language],
  editSeason: registryMessages[language].seasons.changeDates,
  addDayOff: daysOffMessages[language].add,
  stall: stallMessages[language].actions,
  openReview: workLabels[language].review[2],
  beginReviews: pendingReviewMessages[language].begin,
  review: reviewMessages[language],
  approveList: reviewListMessages[language].act,
  hold: freezeMessages[language].links,
  duplicate: warningMessages[language].resolve,
  newVote: sessionMessages[language].open,
  opening: openingMessages[language],
  vote: sessionActionMessages[language],
  minutes: signedMinutesMessages[language].title,
  draft: workLabels[language].decision[2],
  decision: decisionDetailMessages[language],
  redraft: awardeeConcernMessages[language].redraft,
  typo: spellingMessages[language].typo.link,
  signing: signingMessages[language],
  replaceCopy: replacementMessages[language].title,
  report: resultsMessages[language].word,
  seat: registryMessages[language].roles,
  endSeat: registryMessages[language].handOver.endWithoutSuccessor,
  withdrawProposal: approvalMessages[language].own.withdraw,
});
