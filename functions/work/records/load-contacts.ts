import type { Deps } from "#functions/ports/deps.ts";
import type { TaskRow, Task } from "#functions/who-may-act/asked/task.rules.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";

const listSeatsToCall = (tasks: readonly Task[]): Seat[] => [
  ...new Map(tasks.flatMap(({ seatToCall }) => (seatToCall ? [[seatKey(seatToCall), seatToCall]] : []))).values(),
];

/** Leaves out the calls to a seat that is vacant or has only recused holders. That dossier needs another reviewer. */
export async function dropFutileCalls(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  tasks: readonly Task[],
): Promise<Task[]> {
  const today = toLocalDate(clock.now());
  const holders = (await Promise.all(listSeatsToCall(tasks).map((one) => registry.listSeatHolders(one, today)))).flat();
  return tasks.filter(
    ({ seatToCall, recusedIds = [] }) =>
      !seatToCall ||
      holders.some(({ person, role }) => seatKey(role) === seatKey(seatToCall) && !recusedIds.includes(person.id)),
  );
}

/** Adds whom to call to the rows that ask for a call. Without any number, it gives the address. */
export function addContacts(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  rows: readonly TaskRow[],
): Promise<TaskRow[]> {
  const perRow = rows.map(async (row) => {
    const seats = listSeatsToCall(row.tasks);
    if (seats.length === 0) return row;
    const perSeat = seats.map(async (seat) => {
      const [holders, office] = await Promise.all([
        registry.listSeatHolders(seat, toLocalDate(clock.now())),
        registry.findOrganisation(seat.organisationId),
      ]);
      const mayAct = holders.filter(({ person }) => row.tasks.some((task) => !task.recusedIds?.includes(person.id)));
      return mayAct.map(({ person: { name, email, phone } }) => ({
        name: office ? `${name} (${office.province})` : name,
        email,
        phone: [phone, office?.phone].find(Boolean),
      }));
    });
    return { ...row, contacts: (await Promise.all(perSeat)).flat() };
  });
  return Promise.all(perRow);
}
