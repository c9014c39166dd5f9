import { isStage, type StageName } from "../../../schemas/catalogue/stages.ts";
import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { Person, Seat } from "../../../schemas/registry.ts";
import { bareName, plainText } from "../../../schemas/values/plain-text.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import { seatKey } from "../desk.rules.ts";

/** How the desk narrows its list; an empty text does not narrow. */
export type DeskFilter = {
  /** Part of a nominee's name, or the name of whoever has it, with marks or without. */
  readonly name: string;
  readonly season: string;
  readonly stage: StageName | "returned" | "";
  readonly province: string;
  readonly overdueOnly: boolean;
  readonly frozenOnly: boolean;
};

/** Reads a filter from a query; what it does not know does not narrow. */
export const readDeskFilter = (query: URLSearchParams): DeskFilter => {
  const stage = query.get("stage") ?? "";
  return {
    season: query.get("season") ?? "",
    stage: stage === "returned" || isStage(stage) ? stage : "",
    name: (query.get("name") ?? "").slice(0, 80),
    province: (query.get("province") ?? "").slice(0, 80),
    overdueOnly: query.get("overdue") === "yes",
    frozenOnly: query.get("frozen") === "yes",
  };
};

/** Whether anything is narrowed. */
export const isFiltered = (filter: DeskFilter): boolean =>
  filter.season !== "" ||
  filter.stage !== "" ||
  filter.province.trim() !== "" ||
  filter.name.trim() !== "" ||
  filter.overdueOnly ||
  filter.frozenOnly;

/** Whether a due date has passed, whatever stands in the way. */
const isPastDue = ({ due }: Pick<ListedNomination, "due">, now: Instant): boolean =>
  due !== undefined && due < now;

/** Whether somebody lets a nomination wait past its due date; nobody does while it is frozen. */
export const isOverdue = (
  nomination: Pick<ListedNomination, "due" | "state" | "frozen">,
  now: Instant,
): boolean => isPastDue(nomination, now) && !isFrozen(nomination);

/** The seats of those who are called so: whole words, for half the country is called “an”. */
export const seatsNamed = (
  { name }: Pick<DeskFilter, "name">,
  holders: readonly { readonly person: Pick<Person, "name">; readonly role: Seat }[],
): ReadonlySet<string> => {
  const called = ` ${plainText(name)} `;
  const named = holders.filter(({ person }) => ` ${plainText(person.name)} `.includes(called));
  return new Set(named.map(({ role }) => seatKey(role)));
};

/** Whether a nomination belongs on a narrowed list; `named` are seats of those whose name was typed. */
export const fitsDeskFilter = (
  nomination: ListedNomination,
  { name, season, stage, province, overdueOnly, frozenOnly }: DeskFilter,
  now: Instant,
  named: ReadonlySet<string> = new Set(),
): boolean => {
  const { holder } = nomination;
  const standsIn =
    nomination.state === "returned" ? "returned" : nomination.route[nomination.current]?.name;
  return (
    (season === "" || nomination.seasonId === season) &&
    (stage === "" || standsIn === stage) &&
    plainText(nomination.province).includes(plainText(province)) &&
    (bareName(nomination.nominee.name).includes(bareName(name)) ||
      (holder !== undefined && named.has(seatKey(holder)))) &&
    (!overdueOnly || isOverdue(nomination, now)) &&
    (!frozenOnly || isFrozen(nomination))
  );
};
