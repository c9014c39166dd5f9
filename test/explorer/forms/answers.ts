import { formatShortDate } from "#schemas/values/dates.ts";
import { createChooser, byId, type Chooser } from "../chooser.ts";
import { getBlocMemberId, listWithoutBloc } from "../invariants/finished.ts";
import type { Browser } from "../world/browser.ts";
import { currentRoles, seatHolders, unitsOf } from "../world/directory.ts";
import { dakLak, national } from "../world/registry.ts";
import type { World } from "../world/world.ts";
import type { Control, Form } from "./page.ts";

export type Filling = {
  readonly world: World;
  readonly browser: Browser;
  readonly form: Form;
  readonly chooser: Chooser;
  /** The person gives the answer that the form expects, and changes nothing for its own sake. */
  readonly isDutiful: boolean;
};

const syllables = "An Bình Châu Dũng Giang Hải Khánh Lâm Minh Nga Phúc Quân Sơn Thảo Vinh Yến".split(" ");

export const inventName = (chooser: Chooser, label = "name"): string =>
  [1, 2, 3].map((part) => chooser.pick(`${label} ${part}`, syllables)).join(" ");

/** Half of all nominees share a few names, so that one person is nominated again. */
export const chooseName = (chooser: Chooser, label: string): string =>
  inventName(chooser.chance(`known ${label}`, 0.5) ? createChooser("known") : chooser, label);

export const inventAddress = (chooser: Chooser, label = "email"): string =>
  `nguoi-${chooser.integer(label, 100_000, 999_999)}@moi.example`;

/** The units of the person's province, in random order. */
export function ownUnits({ world, browser, chooser }: Filling) {
  const seat = currentRoles(world).find(({ personId }) => personId === browser.person?.id);
  const own = seat && seat.organisationId !== national ? seat.organisationId : dakLak;
  return chooser.order("units", unitsOf(world, own), byId);
}

/** Those of the person's province whose dossiers wait for a bloc. */
export const listUnplacedUnits = (filling: Filling) =>
  ownUnits(filling).filter(({ id }) => listWithoutBloc(filling.world).some((one) => getBlocMemberId(one) === id));

const prose = "Đã xem xét kỹ hồ sơ (mẫu).";

/** Lists answers for a text field, the likeliest first. A refusal makes the filler try the others. */
export function listAnswers(control: Control, filling: Filling): string[] {
  const { world, form, chooser, isDutiful } = filling;
  const { name, type, notes } = control;
  const day = (days: number) => (type === "date" ? world.today(days) : formatShortDate(world.today(days)));
  const number = (min: number, max: number) => String(chooser.integer(name, min, max));
  const isOn = (pattern: RegExp) => pattern.test(form.route);
  if (isOn(/^\/decisions\/.*confirm$/) && (name === "number" || name === "date")) {
    // The sample scans are blank, so the confirmer reads what the desk entered.
    const decision = world.records.all("decision").find(({ id }) => String(form.url).includes(id));
    return [String(decision?.external?.entry?.[name])];
  }
  if (name === "number" && isOn(/\/submissions$/))
    return chooser.chance("blank paper", 0.7) ? ["", number(1, 900)] : [number(1, 900), ""];
  // The form that files a blank paper. Few different numbers, so that some are taken.
  if (name === "number" && form.controls.some((one) => one.name === "how") && isOn(/\/submissions\/\{id\}$/))
    return [`${number(1, 4)}${chooser.pick("letter", ["", "a"])}`, number(1, 900)];
  const invented = inventName(chooser, name);
  const mentionedDays = notes.match(/\d+\/\d+\/\d{4}/g) ?? [];
  const mentionedNumbers = notes.match(/\d+/g) ?? [];
  const dictionary: [RegExp, () => string[]][] = [
    [
      /email$/i,
      () => {
        const known = chooser.pick("known", seatHolders(world), byId)?.email ?? "";
        const isKnown = isOn(/^\/sign-in/) || (!isDutiful && chooser.chance("reuse", 0.5));
        return [...(isKnown ? [known] : []), inventAddress(chooser, name)];
      },
    ],
    [/^code$/, () => [latestCode(world)]],
    [/^receipt$/, () => [world.receipts.at(-1) ?? ""]],
    [/^phone$/, () => [`024${number(10_000_000, 99_999_999)}`]],
    [/^registrationNumber$/, () => [number(1_000_000_000, 9_999_999_999)]],
    [/^date$/, () => (isOn(/^\/sessions/) ? [day(4), day(8), day(20)] : [day(0), day(-1)])],
    [/(^from|From|^opens|Date)$/, () => [day(0), day(1), day(3), ...mentionedDays]],
    [/(until|closes)$/i, () => [day(chooser.integer(name, 2, 40)), day(0), ...mentionedDays]],
    [/^councilMeets$/, () => [day(chooser.integer(name, 2, 40)), day(0)]],
    [/time$/i, () => ["17:00", "09:00"]],
    [/^year$/, () => [String(world.year), String(world.year + 1), String(world.year - 1)]],
    [/^number$/, () => [number(1, 900), `${number(1, 900)}/QĐ-UBND`]],
    // Few different scores, so that votes end in ties.
    [/^score$/, () => [number(89, 90), "70", "89,5"]],
    [/^percent$/, () => [number(89, 90), "70"]],
    [/^points-/, () => [number(9, 10), "5"]],
    [/^agree-/, () => [...mentionedNumbers, "4", "3"]],
    [/^present$/, () => [...mentionedNumbers, "4", "3"]],
    [/^(flags|merits|published|quorum)$|Places$/, () => ["1", "2", ...mentionedNumbers]],
    [/^(figure|reached)-|^(dong|collective|individual)$/, () => [number(5, 90), "1490000"]],
    [/^(issuer|office|askedBy)$/, () => ["UBND tỉnh Mẫu"]],
    [/^position$/, () => ["Giám đốc"]],
    [/^(place|meetingPlace)$/, () => [`xã ${invented}`]],
    [/^province$/, () => [invented]],
    [/^added$/, () => [...listUnplacedUnits(filling), ...ownUnits(filling)].map((unit) => unit.name)],
    [/^lines$/, () => [commendationLines(filling)]],
    [/^unit$/, () => [`HTX ${invented}`]],
    [/^name$/, () => (isOn(/organisations\/\{\w+\}$/) ? [`HTX ${invented}`] : [invented])],
    [/(Name|^signer|^secretary)$|^to-/, () => [invented]],
  ];
  const known = dictionary.find(([pattern]) => pattern.test(name))?.[1]();
  if (known) return known;
  if (type === "number" || notes.includes("bằng số")) return [number(1, 9), ...mentionedNumbers];
  return [prose, number(1, 9), day(0), day(10), invented, ...mentionedNumbers];
}

const commendationLines = (filling: Filling) =>
  ownUnits(filling)
    .slice(0, 3)
    .map(({ name }, index) => (index === 2 ? `${inventName(filling.chooser)}; ${name}; Giám đốc` : `${name}; Làm tốt`))
    .join("\n");

function latestCode({ emails }: World): string {
  const pattern = /\b\d{4}-\d{4}\b(?!-)/;
  const email = emails.findLast(({ text }) => pattern.test(text));
  return pattern.exec(email?.text ?? "")?.[0] ?? "";
}
