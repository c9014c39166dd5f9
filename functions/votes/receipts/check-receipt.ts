import type { Id } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { ReceiptFormPage, ReceiptStandingPage } from "./receipts.page.tsx";
import {
  readReceipt,
  readSessionCode,
  receiptStanding,
  type ReceiptStanding,
  roundsOfReceipts,
} from "./receipts.rules.ts";
import { receiptWords } from "./receipts.messages.ts";

type Asked = Pick<Visit, "method" | "frame" | "query" | "form">;

const dependencies = [providers.ballotBoxes, providers.ballotSealer, providers.sessions];

/** Shows whoever holds a receipt, and needs nothing else, what became of its ballot. */
export const checkReceipt =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ method, frame, query, form }: Asked): Promise<Reply> => {
    const from = method === "POST" ? form : query;
    const typed = {
      session: from.get("session") ?? "",
      receipt: method === "POST" ? (form.get("receipt") ?? "") : "",
    };
    const id = readSessionCode(typed.session);
    const receipt = readReceipt(typed.receipt);
    const session = id === undefined ? undefined : await world.sessions.find(id);
    if (method === "GET") return show(ReceiptFormPage({ frame, session, typed }));
    if (id === undefined || receipt === undefined) {
      const words = receiptWords[frame.language];
      const errors = [
        ...(id === undefined ? [{ field: "session", message: words.sessionWrong }] : []),
        ...(receipt === undefined ? [{ field: "receipt", message: words.receiptWrong }] : []),
      ];
      return show(ReceiptFormPage({ frame, session, typed, errors }), 422);
    }
    const found = await standing(world, id, session, receipt);
    if (!session || found.standing === "unknown") {
      return show(ReceiptFormPage({ frame, session, typed, unknown: true }), 404);
    }
    return show(ReceiptStandingPage({ frame, session, found }));
  };

/** Asks every box that there can be, so that a receipt that is wrong takes as long as a right one. */
const standing = async (
  { ballotBoxes, ballotSealer }: Pick<World, "ballotBoxes" | "ballotSealer">,
  id: Id,
  session: Session | undefined,
  receipt: string,
): Promise<ReceiptStanding> => {
  const held = await Promise.all(
    roundsOfReceipts.map((round) =>
      ballotBoxes.holds(id, round, ballotSealer.id(id, round, receipt)),
    ),
  );
  if (!session) return { standing: "unknown" };
  return receiptStanding(
    session,
    roundsOfReceipts.filter((_, at) => held[at]),
    (nominationId) => ballotSealer.code(receipt, nominationId),
  );
};

export const handler = page({
  name: "check-receipt",
  for: "everyone",
  run: inject(dependencies, checkReceipt),
});
