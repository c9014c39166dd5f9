import { ActionList } from "#functions/platform/components/action-list.tsx";
import { PhoneLink, phoneHref } from "#functions/platform/components/phone-link.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { labelHelpActions } from "#functions/work/stalls/help.rules.ts";
import type { HelpAction } from "#functions/work/stalls/remedies.rules.ts";
import { stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findPause } from "#schemas/rules/pauses.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatStallSince } from "../desk-row.rules.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StalledRow } from "../desk.rules.ts";
import type { Cause } from "./causes.rules.ts";
import type { HolderRow } from "./holder-rows.rules.ts";
import { maxExamples } from "./holder.rules.ts";

type CauseProps = {
  readonly cause: Cause;
  readonly row: HolderRow;
  /** The nominations to name below the cause. */
  readonly nominations?: readonly ListedNomination[];
  readonly isPrimary: boolean;
};

/** Renders a cause with its one remedy. */
export function CauseLine({ cause, row, nominations = [], isPrimary }: CauseProps) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const { text, notes = [], examples, actions } = cause;
  const [first] = examples;
  const advice = labelHelpActions(actions, pageContext).flatMap((one) => (one.href === undefined ? [one.text] : []));
  const buttons = labelHelpActions(chooseButton(actions, first?.wait.holders ?? row.people), pageContext);
  const subject = examples.length === 1 && first ? first.nomination.nominee.name : row.name;

  return (
    <div class="cause">
      <div>
        <p>
          {text} {first && formatStallSince(first.stall, language)}
        </p>
        {listOtherContacts(row, first).map((one) => (
          <Contact {...one} />
        ))}
        {[...notes, ...advice].map((note) => (
          <p class="facts">{note}</p>
        ))}
      </div>
      {buttons.length > 0 && (
        <div class="help">
          <ActionList actions={buttons} about={cause.about ?? subject} isPrimary={isPrimary} />
        </div>
      )}
      <NomineeLinks nominations={nominations} />
    </div>
  );
}

/** Lists who must act on a cause, if its row names nobody or the holder at whom a paused dossier stands. */
function listOtherContacts(row: HolderRow, example: StalledRow | undefined): HolderRow["people"] {
  if (example?.wait.turn?.interruption && findPause(example.nomination)) return example.wait.people;
  return !row.seat && example?.nomination.state === "returned" ? example.wait.holders : [];
}

export function NomineeLinks({ nominations }: { readonly nominations: readonly ListedNomination[] }) {
  const { language } = usePageContext();
  if (nominations.length === 0) return null;

  return (
    <div class="few-names">
      {nominations.slice(0, maxExamples).map(({ id, nominee }) => (
        <p class="action">
          <a href={routes.nomination(id)}>{labelNominee(nominee)}</a>
        </p>
      ))}
      {nominations.length > maxExamples && (
        <p class="facts">{stallMessages[language].others(nominations.length - maxExamples)}</p>
      )}
    </div>
  );
}

export const Contact = ({ name, phone }: { readonly name: string; readonly phone?: string | undefined }) => (
  <p>
    {name}
    {phone && (
      <>
        {" · "}
        <PhoneLink phone={phone} />
      </>
    )}
  </p>
);

type ContactsProps = Pick<HolderRow, "people"> & { readonly organisation?: Organisation | undefined };

/** The organisation's number may be somebody else's, so it has its own line, and only if nobody has one. */
export function Contacts({ people, organisation }: ContactsProps) {
  const { organisationPhone } = deskMessages[usePageContext().language];
  const fallbackPhone = people.some(({ phone }) => phone) ? undefined : organisation?.phone;
  return (
    <>
      {people.map((person) => (
        <Contact {...person} />
      ))}
      {fallbackPhone && <Contact name={organisationPhone} phone={fallbackPhone} />}
    </>
  );
}

/**
 * A cause has one button, its first remedy; the other actions are on the dossier's page. Calling the holder comes
 * before handing over the work after today's reminder or an unsent email, and before appointing anybody once no
 * reminder is left.
 */
function chooseButton(actions: readonly HelpAction[], people: HolderRow["people"]): HelpAction[] {
  const has = (name: HelpAction["name"]) => actions.some((action) => action.name === name);
  // A plain reminder would go to an address that has just failed.
  const links = actions.filter(({ name, href, isPlain }) => href !== undefined && !(name === "remind" && isPlain));
  const calls = people
    .flatMap(({ phone = "" }) => phoneHref(phone) ?? [])
    .map((href): HelpAction => ({ name: "call", href }));
  const buttons = links.filter(({ isPlain }) => !isPlain);
  const afterCall = listActionsAfterCall(has);
  const first = buttons.filter(({ name }) => !afterCall?.includes(name));
  return [...first, ...(afterCall ? calls : []), ...buttons, ...links].slice(0, 1);
}

const notesThatAdviseCall = ["remindedToday", "reminderWaits", "mailWaits", "mailExpired", "phoneUnreached"] as const;

/** Undefined if nothing suggests a call. */
function listActionsAfterCall(has: (name: HelpAction["name"]) => boolean): HelpAction["name"][] | undefined {
  if (has("phone")) return ["appointSecond"];
  return notesThatAdviseCall.some((name) => has(name)) ? ["reassign", "standIn", "appointSecond"] : undefined;
}
