import type { IncomingMessage } from "node:http";
import { parse } from "node-html-parser";
import { markup, tourPath } from "#infra/local/emulators/plain-page.ts";
import type { Host } from "#infra/local/host/host-types.ts";
import { findLinkPath } from "../demo/mailbox.ts";
import { castFilledBallot } from "../demo/steps/vote.ts";
import { pathOf, readPageLanguage } from "./product-pages.ts";
import { tourMessages } from "./tour.messages.ts";

/** The paragraph of a receipt or a session's page that names the open round, and the member who reads it. */
const openRoundPattern = /<p [^>]*data-open-round="([^"]+)"(?: data-member="([^"]+)")?>.*?<\/p>/su;

/**
 * Lets the other members of an open vote answer as the visitor did. Stored ballots are secret, so her answers come from
 * her post. They stay in memory, and after a restart the offer is to agree.
 */
export function createOtherVoters(host: Host) {
  const postByLink = new Map<string, URLSearchParams>();
  const postByRound = new Map<string, URLSearchParams>();
  let isCasting = false;

  return {
    notePost(request: IncomingMessage, body: Buffer, status: number): void {
      const isAccepted = !isCasting && status === 303 && pathOf(request).startsWith("/ballot/");
      const form = new URLSearchParams(isAccepted ? body.toString() : "");
      if (form.get("step") === "cast") postByLink.set(pathOf(request), form);
    },

    addOffer: (request: IncomingMessage, html: string): string =>
      html.replace(openRoundPattern, (paragraph, round: string, member: string | undefined) => {
        const path = pathOf(request);
        // Only the receipt tells which vote a link belongs to.
        const post = postByLink.get(path);
        if (post) postByRound.set(round, post);
        postByLink.delete(path);
        const { lead, copy, agree } = tourMessages[readPageLanguage(html)].others;
        const fields = Object.entries({ action: "others", round, member: member ?? "", back: path }).map(
          ([name, value]) => markup`<input type="hidden" name="${name}" value="${value}">`,
        );
        const label = postByRound.has(round) ? copy : agree;
        const offer = markup`<form class="tour-hint" method="post" action="${tourPath}">${fields}<p>${lead}</p><button class="button secondary">${label}</button></form>`;
        return paragraph + offer.html;
      }),

    /** Casts every ballot of the round that is still open, except the visitor's. Idempotent. */
    async cast(round: string, member: string): Promise<void> {
      const own = postByRound.get(round) ?? new URLSearchParams();
      isCasting = true;
      try {
        for (const link of await listBallotLinks(host, round, member))
          await castFilledBallot(host.url, link, (html) => copyAnswers(html, own));
      } finally {
        isCasting = false;
      }
      await host.settled();
    },
  };
}

/** Includes links that are used or replaced, which open no ballot. An email's id ends with its recipient's. */
async function listBallotLinks(host: Host, round: string, member: string): Promise<string[]> {
  const [sessionId, number] = round.split(" ");
  await host.settled();
  const mails = ((await host.mailbox?.list()) ?? []).filter(({ mailId }) => mailId?.includes(`-${sessionId}-`));
  // A second click must not vote in the round that the first has led to.
  if (mails.some(({ mailId }) => mailId?.startsWith(`ballot-asked-${sessionId}-${Number(number) + 1}-`))) return [];
  const others = mails.filter(({ mailId }) => member === "" || !mailId?.endsWith(`-${member}`));
  return others.flatMap((mail) => findLinkPath(mail, "ballot") ?? []);
}

/** Where the visitor gave no answer, a member agrees as long as places are left. */
export function copyAnswers(html: string, own: URLSearchParams): Record<string, string> {
  const page = parse(html);
  const listNames = (selector: string) =>
    page.querySelectorAll(selector).map(({ attributes }) => attributes["name"] ?? "");
  const grouped = new Set(listNames("[value=group]"));
  const answers: Record<string, string> = {};
  for (const name of listNames("[value=agree]"))
    answers[name] = own.get(name) ?? (grouped.has(name) ? "group" : "agree");
  for (const name of listNames("textarea")) answers[name] = own.get(name) ?? "";
  const agreed = listNames(".limited [value=agree]")
    .filter((name) => answers[name] === "agree")
    .toSorted((a, b) => Number(own.has(b)) - Number(own.has(a)));
  const places = Number(page.querySelector(".used")?.textContent.slice(1) ?? Infinity);
  for (const name of agreed.slice(places)) answers[name] = "disagree";
  return answers;
}
