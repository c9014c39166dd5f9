import type { Language } from "../../../schemas/primitives.ts";
import { RoleName } from "../../../schemas/registry.ts";
import type { SeatEvent, SeatLogEnd } from "../../../schemas/seat-change.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Timeline } from "../../platform/components/timeline.tsx";
import { shortDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { seatsInLog } from "../../../schemas/rules/seat-log.rules.ts";
import { registryWords } from "../show/registry.messages.ts";
import { seatLogWords } from "./seat-log.messages.ts";

type Props = {
  readonly frame: Frame;
  /** Newest first. */
  readonly events: readonly SeatEvent[];
  readonly end: SeatLogEnd;
  /** Names of the people and bodies that the events speak of, by id. */
  readonly names: ReadonlyMap<string, string>;
};

/** What happened to roles, newest first, and the hash that ends the chain. */
export const SeatLogPage = ({ frame, events, end, names }: Props) => {
  const { language } = frame;
  const words = seatLogWords[language];
  return (
    <Layout frame={frame} title={words.title}>
      <PageHead title={words.title} lead={words.lead} />
      {events.length === 0 ? (
        <p>{words.none}</p>
      ) : (
        <p>
          {words.latest(events.length, end.version)} {words.end}: <code>{end.chainHead}</code>
        </p>
      )}
      <Timeline
        language={language}
        items={events.map((event) => ({
          at: event.at,
          title: titleOf(event, language),
          by: event.actor.kind === "person" ? names.get(event.actor.personId) : undefined,
          detail: <Detail language={language} event={event} names={names} />,
        }))}
      />
      {deskSeat(frame.viewer) && (
        <p>
          <a href="/registry">{words.back}</a>
        </p>
      )}
    </Layout>
  );
};

/** A proposal from somebody to the same person, whose address it does not change, is about passkeys: the role stays. */
const isOfPasskeys = ({ facts }: SeatEvent): boolean =>
  facts["to"] !== undefined &&
  facts["to"] === facts["from"] &&
  !facts["fromEmail"] &&
  !facts["until"];

const titleOf = (event: SeatEvent, language: Language): string => {
  const words = seatLogWords[language];
  const { kinds, mergerKinds, unmergerKinds, passkeyKinds, recordKinds, regulationKinds } = words;
  const { kind, facts } = event;
  if (kind !== "proposed" && kind !== "refused") return kinds[kind];
  if (facts["until"] !== undefined) return words.endingKinds[kind];
  if (facts["undone"] !== undefined) return unmergerKinds[kind];
  if (facts["merges"] !== undefined) return mergerKinds[kind];
  if (facts["regulates"] !== undefined) return regulationKinds[kind];
  if (facts["fromEmail"] !== undefined) return recordKinds[kind];
  return (isOfPasskeys(event) ? passkeyKinds : kinds)[kind];
};

type DetailProps = {
  readonly language: Language;
  readonly event: SeatEvent;
  readonly names: Props["names"];
};

const Detail = ({ language, event, names }: DetailProps) => {
  const words = seatLogWords[language];
  const { facts } = event;
  const nameOf = (id: string | undefined) => names.get(id ?? "") ?? id ?? "";
  if (event.kind === "begun" || event.kind === "loaded") {
    const held = seatsInLog([event]);
    return (
      <>
        {event.kind === "loaded" && (
          <p>{words.loaded(facts["roles"] ?? "", facts["people"] ?? "")}</p>
        )}
        {held.length > 0 && <p>{words.deciding}</p>}
        <ul>
          {held.map(({ role, personId, email }) => (
            <li>{words.held(roleName(role, language), `${nameOf(personId)}, ${email}`)}</li>
          ))}
        </ul>
      </>
    );
  }
  if (event.kind === "listed") {
    const { provinces = "", added = "", corrected: changed = "", ended = "" } = facts;
    return (
      <>
        <p>{words.listed(provinces, added, changed, ended)}</p>
        {facts["reason"] && <p>{words.reason(facts["reason"])}</p>}
      </>
    );
  }
  const named = facts["name"] ?? facts["merges"] ?? facts["regulates"];
  if (named !== undefined || event.kind === "corrected") {
    return (
      <>
        <p>{named ?? corrected(facts)}</p>
        {facts["proposedBy"] && <p>{words.proposedBy(facts["proposedBy"])}</p>}
        {facts["reason"] && (
          <p>
            {facts["rule"] !== undefined && event.kind !== "withdrawn"
              ? facts["reason"]
              : words.reason(facts["reason"])}
          </p>
        )}
      </>
    );
  }
  if (facts["fromEmail"] !== undefined) {
    return (
      <>
        <p>{corrected(facts)}</p>
        {facts["reason"] && <p>{words.reason(facts["reason"])}</p>}
      </>
    );
  }
  const { role = "", organisation, fromName, toName, email, reason, proposedBy, until } = facts;
  const at = [roleName(role, language), nameOf(organisation)] as const;
  return (
    <>
      <p>
        {until !== undefined
          ? words.ended(...at, fromName ?? "", shortDate(until))
          : isOfPasskeys(event)
            ? words.passkeys(...at, fromName ?? "")
            : words.change(...at, fromName, `${toName ?? ""}, ${email ?? ""}`)}
      </p>
      {proposedBy !== undefined && <p>{words.proposedBy(proposedBy)}</p>}
      {reason !== undefined && <p>{words.reason(reason)}</p>}
    </>
  );
};

const corrected = (facts: SeatEvent["facts"]): string =>
  `${facts["fromName"] ?? ""}, ${facts["fromEmail"] ?? ""} → ${facts["toName"] ?? ""}, ${facts["email"] ?? ""}`;

/** Somebody may have got several roles at once. */
const roleName = (text: string, language: Language): string =>
  text
    .split(" ")
    .map((word) => {
      const role = RoleName.options.find((one) => one === word);
      return role === undefined ? word : registryWords[language].roleNames[role];
    })
    .join("; ");
