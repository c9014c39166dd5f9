import type { SeatChangeStore } from "#functions/ports/registry/seat-changes.ts";
import { isResultAnnounced, SeatEvent, Proposal } from "#schemas/registry/seat-change.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildLeaveWrite } from "../indexes/tracked-lists.ts";
import { keys } from "../keys.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { prepareNominationSave } from "../nominations/nomination-writes.ts";
import { buildPhoneWrite } from "../registry/phone-changes.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { writeWithSeatLog } from "./dynamo-seat-log.ts";
import { withVacatedMailbox } from "./mailbox-writes.ts";
import { buildPasskeyRemovalWrites } from "./passkey-writes.ts";
import { loadChain, loadSeatEventPage, loadSeatEvents, loadSeatLogHead } from "./seat-log-reads.ts";

const pendingProposals = { index: "byDue", partition: indexPartitions.dueOf("SEATS") } as const;

/** Creates the DynamoDB store for the seat log and for proposals to change a deciding seat. */
export const dynamoSeatChanges = (table: WorkTable): SeatChangeStore => ({
  find: (id) => table.get(Proposal, keys.seatProposal(id)),
  saveWithHold: async (proposal, event, mails, hold) => {
    const { writes: holdWrites } = await prepareNominationSave(table, hold);
    const writes = [...buildProposalWrites(proposal), ...holdWrites, ...buildOutboxWrites(mails, event.at)];
    await writeWithSeatLog(table, () => Promise.resolve({ event, writes }));
  },
  listPending: () => table.queryTracked(Proposal, pendingProposals),
  save: (proposal, event, mails = [], precondition, { lostPasskeys = [], phoneChange, mailbox } = {}) => {
    const writes = [
      ...buildProposalWrites(proposal),
      ...buildPasskeyRemovalWrites(lostPasskeys, event.at),
      ...(phoneChange ? [buildPhoneWrite(phoneChange)] : []),
      ...buildOutboxWrites(mails, event.at),
    ];
    return writeWithSeatLog(table, () => withVacatedMailbox(table, mailbox, { event, writes }), precondition);
  },
  findEvent: (number) => table.get(SeatEvent, keys.seatEvent(number)),

  listEvents: async (latest) => {
    if (latest === undefined) return loadSeatEvents(table);
    return (await loadSeatEventPage(table, { limit: latest })).items.toReversed();
  },
  listEventPage: (limit, cursor) => loadSeatEventPage(table, { limit, cursor }),
  listChain: (range) => loadChain(table, range),
  getLogHead: () => loadSeatLogHead(table),
});

/** Builds the writes for a seat proposal, with an optimistic lock. It is indexed as pending until it is answered. */
export function buildProposalWrites(proposal: Proposal | undefined): TableWrite[] {
  if (!proposal) return [];
  const { id, answer, expires, version } = proposal;
  const key = keys.seatProposal(id);
  const indexKeys = !answer && { duePK: pendingProposals.partition, dueSK: expires };
  return [
    {
      put: { ...key, ...indexKeys, ...proposal, version: version + 1 },
      when: version === 0 ? "absent" : { version },
    },
    ...(answer ? [buildLeaveWrite(pendingProposals, key, expires)] : []),
    // A council may have more members than a transaction has items.
    ...(answer && isResultAnnounced(proposal)
      ? [buildFollowUpWrite({ kind: "answered-proposal", recordId: id, at: answer.at })]
      : []),
  ];
}
