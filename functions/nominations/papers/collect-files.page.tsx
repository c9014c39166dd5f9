import { isDrawn, slots } from "../../../schemas/catalogue/slots.ts";
import type { Language } from "../../../schemas/primitives.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type ShapeName, StateTag } from "../../platform/components/state-tag.tsx";
import { dateAndTime } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { type EntryState, papersMissing, type SlotEntry } from "../checklist.rules.ts";
import { dossierWords } from "../dossier.messages.ts";
import { reportWords } from "../report/report.messages.ts";
import type { Awaited } from "./files.rules.ts";
import { scoreWords } from "../scores/scores.messages.ts";
import { filesWords } from "./files.messages.ts";
import { SlotFiles } from "./slot-files.page.tsx";
import { type SlotForm, SlotUploads } from "./slot-uploads.page.tsx";

/** Whose papers they are: those of one dossier, or those that stand for a whole list. */
export type PapersOf = {
  readonly over: string;
  readonly lead: string;
  /** Where they are handed in. */
  readonly here: string;
  readonly back: { readonly href: string; readonly label: string };
  /** Where the system makes report and letter of the text, and how these stand. */
  readonly report?: { readonly href: string; readonly label: string };
};

type Props = {
  readonly frame: Frame;
  readonly of: PapersOf;
  readonly slots: readonly SlotEntry[];
  readonly forms: readonly SlotForm[];
  readonly awaited: Awaited | undefined;
  /** Where to look again in a moment, while a file is being checked. */
  readonly refresh?: string;
  readonly removed: boolean;
};

/** Every paper of the dossier: what is there, what is missing, what was refused and why. */
export const CollectFilesPage = (props: Props) => {
  const { frame, of, awaited, refresh, removed } = props;
  const { language } = frame;
  const words = filesWords[language];
  const missing = papersMissing(props.slots);
  const toMend = props.slots.filter(
    ({ state, filled }) => state === "fix" || (state === "refused" && filled),
  ).length;
  const pending = awaited !== undefined && awaited.outcome !== "received";
  return (
    <Layout
      frame={frame}
      title={words.title}
      script="upload"
      {...(refresh !== undefined && { refresh: { seconds: 2, to: refresh } })}
    >
      <AwaitedNotice language={language} awaited={awaited} />
      {removed && <Notice kind="done" title={words.removed} />}
      <PageHead title={words.title} over={of.over} lead={of.lead} />
      <p>
        <strong>
          {missing > 0
            ? words.stillMissing(missing)
            : toMend > 0
              ? words.stillToMend(toMend)
              : pending
                ? words.checking
                : words.complete}
        </strong>
      </p>
      {props.slots.map((entry) => (
        <SlotSection {...props} entry={entry} />
      ))}
      <div class="acts">
        <ButtonLink href={of.back.href} kind={missing + toMend === 0 ? "primary" : "secondary"}>
          {of.back.label}
        </ButtonLink>
      </div>
    </Layout>
  );
};

const SlotSection = ({ entry, ...props }: Props & { readonly entry: SlotEntry }) => {
  const { frame, of, forms, awaited } = props;
  const { language } = frame;
  const { slot, files } = entry;
  const confirmed = files[0]?.confirmed;
  // While a file is checked the page renews itself, and would lose what was being chosen.
  const noFile = awaited?.outcome === "checking" || entry.byScale || confirmed !== undefined;
  const offered = noFile ? undefined : forms.filter((form) => form.slot === slot);
  return (
    <section class="slot-of-dossier" id={slot} aria-labelledby={`${slot}-title`}>
      <div class="slot-head">
        <h2 id={`${slot}-title`}>{slots[slot][language]}</h2>
        <EntryTag
          language={language}
          state={entry.state}
          checking={awaited?.outcome === "checking" && awaited.slot === slot}
        />
      </div>
      <SlotFiles frame={frame} here={of.here} entry={entry} forms={offered} />
      {isDrawn(slot) && files.length === 0 && of.report !== undefined && (
        <p>
          <a href={of.report.href}>{of.report.label}</a>
        </p>
      )}
      {entry.byScale && (
        <p>
          <a href={`${of.back.href}/scores`}>{scoreWords[language].title}</a>
        </p>
      )}
      {confirmed && (
        <p class="hint">
          {reportWords[language].confirmedBy(confirmed.by, dateAndTime(confirmed.at, language))}
        </p>
      )}
      {offered && <SlotUploads language={language} here={of.here} entry={entry} forms={offered} />}
    </section>
  );
};

const shapes: Readonly<Record<EntryState, ShapeName>> = {
  done: "tick",
  missing: "ring",
  asked: "half",
  refused: "alert",
  fix: "back",
  optional: "half",
};

type EntryTagProps = {
  readonly language: Language;
  readonly state: EntryState;
  /** A file for it was just sent. */
  readonly checking: boolean;
};

/** Where one part of a dossier stands. */
const EntryTag = ({ language, state, checking }: EntryTagProps) =>
  checking ? (
    <StateTag shape="info" text={dossierWords[language].checking} />
  ) : (
    <StateTag shape={shapes[state]} text={dossierWords[language].states[state]} />
  );

type AwaitedNoticeProps = { readonly language: Language; readonly awaited: Awaited | undefined };

/** What became of the file that was just sent. A refusal is said at its own place in the list. */
const AwaitedNotice = ({ language, awaited }: AwaitedNoticeProps) => {
  const words = filesWords[language];
  switch (awaited?.outcome) {
    case undefined:
      return null;
    case "received": {
      const refused = awaited.files.find(({ state }) => state === "refused");
      const link = <a href={`#${awaited.slot}`}>{slots[awaited.slot][language]}</a>;
      return refused ? (
        <Notice kind="problem" title={words.refused(refused.name)}>
          <p>{link}</p>
        </Notice>
      ) : (
        <Notice kind="done" title={words.received}>
          <p>
            {link}: {awaited.files.map(({ name }) => name).join(", ")}
          </p>
          <p>{words.receivedNext}</p>
        </Notice>
      );
    }
    case "checking":
      return (
        <Notice kind="info" title={words.checking}>
          <p>
            {slots[awaited.slot][language]}. {words.checkingNext}
          </p>
        </Notice>
      );
    case "slow":
      return (
        <Notice kind="warning" title={words.slow}>
          <p>{words.slowNext}</p>
        </Notice>
      );
  }
};
