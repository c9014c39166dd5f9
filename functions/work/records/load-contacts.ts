import type { Deps } from "#functions/ports/deps.ts";
import type { TaskRow, Task } from "#functions/who-may-act/asked/task.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";

/** Leaves out the calls to a seat whose holders are all recused. That dossier needs another reviewer instead. */
export async function dropFutileCalls(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  tasks: readonly Task[],
): Promise<Task[]> {
  const isFutile = async ({ seatToCall, recusedIds = [] }: Task) => {
    if (!seatToCall || recusedIds.length === 0) return false;
    const holders = await registry.listSeatHolders(seatToCall, toLocalDate(clock.now()));
    return holders.every(({ person }) => recusedIds.includes(person.id));
  };
  const futile = await Promise.all(tasks.map(isFutile));
  return tasks.filter((_, index) => !futile[index]);
}

/** Adds whom to call to the rows that ask for a call. Without any number, it gives the address. */
export function addContacts(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  rows: readonly TaskRow[],
): Promise<TaskRow[]> {
  const perRow = rows.map(async (row) => {
    const seats = row.tasks.flatMap(({ seatToCall }) => seatToCall ?? []);
    if (seats.length === 0) return row;
    const perSeat = [...new Map(seats.map((seat) => [seatKey(seat), seat])).values()].map(async (seat) => {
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
