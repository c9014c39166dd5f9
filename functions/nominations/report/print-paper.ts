import type { DrawnSlot } from "../../../schemas/catalogue/slots.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { fileSlug } from "../../platform/pure/file-name.ts";
import { pdf, seeOther, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { readPaperFacts } from "./read-papers.ts";
import { missingInReport, papersOf } from "./report-papers.rules.ts";

/** The report or the letter as a PDF to sign by hand, with gaps for number and day. */
export const printPaper =
  (world: Pick<World, "clock" | "drawLetter" | "registry">) =>
  async (nomination: Nomination, slot: DrawnSlot): Promise<Reply> => {
    const facts = await readPaperFacts(world)(nomination);
    if (missingInReport(facts).length > 0) return seeOther(`/nominations/${nomination.id}/report`);
    const paper = papersOf(facts)[slot];
    const name = fileSlug(`${paper.kind} ${nomination.nominee.name}`);
    return pdf(await world.drawLetter(paper), `${name}.pdf`);
  };
