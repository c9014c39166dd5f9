import type { Organisation } from "../../../schemas/registry.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { registryWords } from "../show/registry.messages.ts";
import type { MergeEffects } from "./merge-effects.rules.ts";
import type { MergeForm } from "./merge.rules.ts";
import { mergeWords } from "./merge.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly heir: Organisation;
  readonly before: readonly Organisation[];
  readonly effects: MergeEffects;
  readonly form: MergeForm;
  /** Names this showing of the form. */
  readonly shown: string;
  /** There is no second person who could agree. */
  readonly alone?: boolean;
};

/** Everything that a merger will move, before any of it is done. */
export const PreviewMergePage = (props: Props) => {
  const { frame, heir, before, effects, alone = false } = props;
  const { language } = frame;
  const words = mergeWords[language].preview;
  return (
    <Layout frame={frame} title={words.title}>
      {alone && (
        <Notice kind="problem" title={words.alone}>
          <p>{words.aloneNext}</p>
        </Notice>
      )}
      <PageHead title={words.title} lead={words.lead} />
      <SummaryList
        rows={[
          { label: words.before, value: before.map(({ name }) => name).join("\n") },
          { label: words.after, value: `${heir.name}, ${heir.province}` },
          { label: words.from, value: longDate(heir.from, language) },
          { label: words.cooperatives, value: String(effects.cooperatives) },
          { label: words.nominations, value: String(effects.nominations) },
        ]}
      />
      <Seats {...props} />
      <Votes {...props} />
      <Confirm {...props} />
    </Layout>
  );
};

const Seats = ({ frame: { language }, effects }: Props) => {
  const words = mergeWords[language].preview;
  return (
    <section aria-labelledby="seats">
      <h2 id="seats">{words.seats}</h2>
      <DataTable
        caption={words.seats}
        captionHidden
        columns={[
          { key: "person", title: words.person },
          { key: "role", title: words.role },
          { key: "next", title: words.then },
        ]}
        rows={effects.seats.map(({ role, organisation, holder, next, goesOn }) => ({
          person: (
            <div>
              {holder}
              <span class="facts">{organisation}</span>
            </div>
          ),
          role: registryWords[language].roleNames[role],
          next: goesOn ? words.goesOn : words.ends(next),
        }))}
        empty={words.noSeats}
      />
    </section>
  );
};

const Votes = ({ frame: { language }, effects: { clusters, sessions } }: Props) => {
  const words = mergeWords[language].preview;
  return (
    <>
      {clusters.length > 0 && (
        <section aria-labelledby="clusters">
          <h2 id="clusters">{words.clusters}</h2>
          <ul>
            {clusters.map(({ name, members, leads }) => (
              <li>
                {words.cluster(name, members.join("; "))} {leads && words.leads}
              </li>
            ))}
          </ul>
          {clusters.length > 1 && <p>{words.twoClusters}</p>}
        </section>
      )}
      {sessions.length > 0 && (
        <section aria-labelledby="sessions">
          <h2 id="sessions">{words.sessions}</h2>
          <ul>
            {sessions.map(({ title, closesAt }) => (
              <li>{words.session(title, dateAndTime(closesAt, language))}</li>
            ))}
          </ul>
          <p>{words.sessionsStay}</p>
        </section>
      )}
    </>
  );
};

const Confirm = ({ frame, effects, form, shown }: Props) => {
  const words = mergeWords[frame.language].preview;
  const second = effects.seats.some(({ role }) => role === "cluster-voter");
  return (
    <ConfirmStep
      frame={frame}
      action={pathOf(frame)}
      act={second ? words.propose : words.merge}
      preview={{ step: "merge", edit: words.edit }}
      values={{ ...form, shown }}
    >
      <p>{words.then1}</p>
      {second && <p>{words.second}</p>}
    </ConfirmStep>
  );
};
