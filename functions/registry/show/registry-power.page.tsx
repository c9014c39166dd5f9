import type { Language } from "../../../schemas/primitives.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { dateAndTime, shortDate } from "../../../schemas/values/dates.ts";
import { agreeWords } from "../agree/agree.messages.ts";
import { mergeWords } from "../merge/merge.messages.ts";
import { mergerLine } from "../../../schemas/rules/merger.rules.ts";
import { changeLines } from "../regulate/regulation.rules.ts";
import { powerWords } from "./power.messages.ts";
import type { RegistryView } from "./registry-view.rules.ts";
import { registryWords } from "./registry.messages.ts";

/** That a proposal was sent, and who may agree to it. */
export const ProposedNotice = ({ frame, proposed }: Pick<RegistryView, "frame" | "proposed">) => {
  const words = powerWords[frame.language];
  return proposed === undefined ? null : (
    <Notice kind="done" title={words.proposed}>
      <p>{words.proposedNext(proposed.join("; "))}</p>
    </Notice>
  );
};

/** What a proposal is about, and what it changes. */
const changeOf = (
  { id, merges, regulates, seat, to, ends }: SeatProposal,
  fromName: string | undefined,
  language: Language,
) => {
  if (merges) {
    const { title, undo } = mergeWords[language];
    return { role: merges.undone ? undo.title : title, change: mergerLine(merges) };
  }
  if (regulates) {
    const change = (
      <div>
        <a href={`/registry/regulations/${id}`}>{regulates.number}</a>
        <span class="facts">{changeLines(regulates, language).join(" ")}</span>
      </div>
    );
    return { role: agreeWords[language].regulation.title, change };
  }
  const { fromTo, ending } = powerWords[language];
  const change =
    ends === undefined
      ? fromTo(fromName, `${to.name}, ${to.email}`)
      : ending(to.name, shortDate(ends));
  return { role: registryWords[language].roleNames[seat.role], change };
};

/** Changes of deciding roles that wait, and in plain words who can do what alone. */
export const RegistryPower = ({ frame, proposals }: Pick<RegistryView, "frame" | "proposals">) => {
  const { language } = frame;
  const words = powerWords[language];
  return (
    <>
      {proposals.length > 0 && (
        <section aria-labelledby="proposals">
          <h2 id="proposals">{words.proposals}</h2>
          <DataTable
            caption={words.proposals}
            captionHidden
            columns={[
              { key: "role", title: registryWords[language].roles.role },
              { key: "change", title: words.change },
              { key: "by", title: words.by },
              { key: "until", title: words.until },
            ]}
            rows={proposals.map(({ proposal, fromName }) => ({
              ...changeOf(proposal, fromName, language),
              by: proposal.by.name,
              until: dateAndTime(proposal.expires, language),
            }))}
          />
        </section>
      )}
      <section aria-labelledby="power">
        <h2 id="power">{words.title}</h2>
        <ul>
          <li>{words.deciding}</li>
          <li>{words.others}</li>
          <li>{words.rules}</li>
          <li>{words.told}</li>
          <li>{words.operator}</li>
          <li>{words.reviews}</li>
          <li>{words.signatures}</li>
          <li>{words.passkeys}</li>
        </ul>
        <p>
          <a href="/registry/log">{words.log}</a>
        </p>
      </section>
    </>
  );
};
