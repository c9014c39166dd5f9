import type { DrawnSlot } from "../../../schemas/catalogue/slots.ts";
import type { AcceptedFile, Confirmed } from "../../../schemas/dossier.ts";
import type { Actor } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { receiveFile } from "../papers/files.rules.ts";
import { readPaperFacts } from "./read-papers.ts";
import { openSlots, paperName, papersOf, textOf } from "./report-papers.rules.ts";

/** What it takes to draw papers and put them into a dossier. */
export type KeepingPapers = Pick<
  World,
  | "clock"
  | "digester"
  | "drawLetter"
  | "files"
  | "inspector"
  | "mode"
  | "nominations"
  | "random"
  | "registry"
>;

/** `changed`: the text is another one than was read. */
type Kept = "changed" | "kept" | "sealed";

/**
 * Draws the report and the letter as their head has confirmed them, and puts them into their slots where these
 * are open. So the same word given twice makes no other papers.
 */
export const keepPapers =
  (world: KeepingPapers) =>
  async (
    nomination: Nomination,
    { seen, confirmed, actor }: Confirming,
  ): Promise<{ readonly outcome: Kept; readonly nomination: Nomination }> => {
    const { digester, nominations } = world;
    if (textOf(nomination, digester) !== seen) return { outcome: "changed", nomination };
    const open = openSlots(await nominations.files(nomination.id));
    const drawn = await drawnPapers(world, nomination, { confirmed, open });
    const done = await changeDraft(world)(nomination.id, async (now) => {
      const files = await nominations.files(now.id);
      const wanted = openSlots(files);
      const received = drawn
        .filter(({ slot }) => wanted.some((one) => one === slot))
        .map((file) => receiveFile(now, files, file));
      if (textOf(now, digester) !== seen || received.length === 0) return undefined;
      return {
        after: {
          ...now,
          updatedAt: confirmed.at,
          ...(now.head && { head: { ...now.head, answered: true } }),
        },
        files: received.flatMap((one) => one.files),
        events: [
          ...received.flatMap((one) => one.events),
          {
            kind: "report-confirmed" as const,
            at: confirmed.at,
            actor,
            facts: { head: `${confirmed.by}, ${confirmed.email}` },
          },
        ],
      };
    });
    if (done.outcome === "sealed") return { outcome: "sealed", nomination: done.nomination };
    const stands = textOf(done.nomination, digester) === seen;
    return { outcome: stands ? "kept" : "changed", nomination: done.nomination };
  };

/** Somebody's word on the papers, and the text that it is about. */
type Confirming = {
  readonly seen: string;
  readonly confirmed: Confirmed;
  readonly actor: Actor;
};

const drawnPapers = async (
  world: KeepingPapers,
  nomination: Nomination,
  { confirmed, open }: { readonly confirmed: Confirmed; readonly open: readonly DrawnSlot[] },
): Promise<readonly AcceptedFile[]> => {
  const facts = await readPaperFacts(world)(nomination, confirmed);
  const papers = papersOf({ ...facts, mode: world.mode });
  const draw = async (slot: DrawnSlot): Promise<AcceptedFile> => {
    const bytes = await world.drawLetter(papers[slot]);
    const id = world.random.id("f");
    const found = await world.inspector({ bytes, declaredType: "application/pdf" });
    if (found.outcome === "refused") throw new Error(`${slot}: ${found.reason}`);
    const { type, mediaType, sha256, pages, size } = found;
    return {
      id,
      nominationId: nomination.id,
      slot,
      name: paperName(slot),
      size,
      state: "accepted",
      receivedAt: confirmed.at,
      removed: false,
      confirmed,
      type,
      mediaType,
      sha256,
      pages,
      ...(await world.files.keep(nomination.id, id, bytes, mediaType)),
    };
  };
  return Promise.all(open.map(draw));
};
