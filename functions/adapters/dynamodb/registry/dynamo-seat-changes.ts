import { SeatEvent, SeatProposal } from "../../../../schemas/seat-change.ts";
import type { SeatChanges } from "../../../ports/seat-changes.ts";
import { seatEvents, seatLogEnd, writeLogged } from "./dynamo-seat-log.ts";
import { mailWrites } from "../kept-mail.ts";
import { keys, lists } from "../keys.ts";
import type { Write } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** Proposals to change who holds a deciding seat, and the log of all that became of seats. */
export const dynamoSeatChanges = (table: WorkTable): SeatChanges => ({
  find: (id) => table.get(SeatProposal, keys.seatProposal(id)),
  waiting: () => table.all(SeatProposal, { index: "byDue", partition: lists.dueOf("SEATS") }),
  save: (proposal, event, mails = [], precondition) => {
    const writes = [proposalWrite(proposal), ...mailWrites(mails, event.at)];
    return writeLogged(table, () => Promise.resolve({ event, writes }), precondition);
  },
  log: async (latest) => {
    if (latest === undefined) return seatEvents(table);
    const { PK: partition } = keys.seatLogEnd();
    const last = { partition, prefix: "EVENT#", newestFirst: true, limit: latest };
    return (await table.query(SeatEvent, last)).items.toReversed();
  },
  end: () => seatLogEnd(table),
});

/** A proposal, listed while nobody has answered it. */
export const proposalWrite = (proposal: SeatProposal): Write => ({
  put: {
    ...keys.seatProposal(proposal.id),
    ...(!proposal.answer && { duePK: lists.dueOf("SEATS"), dueSK: proposal.expires }),
    ...proposal,
    version: proposal.version + 1,
  },
  when: proposal.version === 0 ? "absent" : { version: proposal.version },
});
