import { LinkedNotice } from "#functions/submissions/renumber/renumbering-notices.page.tsx";
import { routes } from "#schemas/routes/routes.ts";
import type { LinkedDecisions } from "./correction.rules.ts";

type Props = { readonly linked: LinkedDecisions | undefined; readonly mayOpenPapers: boolean };

/** Leads from a decision's correction to those that are confirmed with it, or to the decision that keeps its number. */
export const LinkedCorrectionsNotice = ({ linked, mayOpenPapers }: Props) => (
  <LinkedNotice
    linked={linked}
    toHref={({ entry }) => routes.earlierAward(entry.id)}
    toBlockerHref={({ id }) => (mayOpenPapers ? routes.submission(id) : undefined)}
  />
);
