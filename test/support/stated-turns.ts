import type { HTMLElement } from "node-html-parser";
import type { NominationsResponse } from "#functions/api/nomination-response.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";

/** Who must act and by which day, as one place tells its reader. */
export type StatedTurn = {
  readonly organisation: string;
  readonly people: readonly string[];
  readonly due: string | undefined;
};

export const findDay = (text = ""): string | undefined => /\d\d\/\d\d\/\d{4}/u.exec(text)?.[0];

export const readApiTurn = ({ holder, due, paused }: NominationsResponse["items"][number]): StatedTurn => ({
  organisation: holder?.organisation.name ?? "",
  people: holder?.people?.toSorted() ?? [],
  due: paused ? undefined : due && formatShortDate(toLocalDate(due)),
});

export const readTraceValue = (page: HTMLElement, label: string): HTMLElement | null | undefined =>
  page.querySelectorAll(".trace dt").find(({ text }) => text.trim() === label)?.nextElementSibling;

export function readTraceTurn(page: HTMLElement): StatedTurn {
  const holder = readTraceValue(page, "Đang ở");
  const contacts = holder?.querySelectorAll(".contact") ?? [];
  return {
    organisation: holder?.firstChild?.text ?? "",
    people: contacts.map((contact) => contact.querySelector("span")!.text).toSorted(),
    due: findDay(readTraceValue(page, "Hạn")?.text),
  };
}

/** Reads a row of the board's CSV. Undefined if it has none with this reference. */
export function readDownloadTurn(csv: string, reference: string): StatedTurn | undefined {
  const line = csv.split("\r\n").find((one) => one.includes(`,${reference},`));
  if (line === undefined) return undefined;

  const cells = [...line.matchAll(/(?:"((?:[^"]|"")*)"|([^,]*)),/gu)].map(
    ([, quoted, plain = ""]) => quoted?.replaceAll('""', '"') ?? plain,
  );
  const [organisation = "", people = "", , due] = cells.slice(4);
  return {
    organisation,
    people: people === "Chưa có ai giữ vai trò này" ? [] : people.split(", ").toSorted(),
    due: due ? (findDay(due) ?? formatShortDate(due)) : undefined,
  };
}

/** Reads a row of the small board, which gives a late dossier's delay instead of its day. */
export function readBoardRow(board: HTMLElement, id: string) {
  const row = board.querySelector(`.named th a[href$="${id}"]`)?.closest("tr");
  if (!row) return undefined;

  const [, holder = "", wait = ""] = row.querySelectorAll("td").map(({ structuredText }) => structuredText);
  const [deadline] = wait.split("Đã nhắc");
  return { holder, due: findDay(deadline), isLate: wait.includes("Quá hạn"), text: row.structuredText };
}
