import { byId } from "../chooser.ts";
import { currentOrganisations, currentRoles, groupOf } from "../world/directory.ts";
import { type Filling, inventAddress, inventName, ownUnits } from "./answers.ts";

/** An administrator mostly sends a staff list, and anybody else a list of units. */
export function makeRegistryRows(filling: Filling): string[] | undefined {
  const { world, browser, chooser } = filling;
  const isAdministrator = currentRoles(world).some(
    ({ role, personId }) => role === "administrator" && personId === browser.person?.id,
  );
  return chooser.chance("staff", isAdministrator ? 0.9 : 0.05) ? makeStaffRows(filling) : makeUnitRows(filling);
}

/** An old list names somebody who has held the seat, and may have left it since. */
function pickHolder({ world: { records }, chooser }: Filling, role: string, organisationId: string) {
  const people = records
    .all("role")
    .filter((term) => term.role === role && term.organisationId === organisationId)
    .flatMap(({ personId }) => records.find("person", personId) ?? []);
  return chooser.pick(role, people, byId);
}

function makeStaffRows(filling: Filling): string[] {
  const { world, chooser } = filling;
  const alliances = currentOrganisations(world).filter(({ kind }) => kind === "provincial-alliance");
  const { id, name } = chooser.pick("alliance", alliances, byId)!;
  const person = (label: string, known = pickHolder(filling, label, id)) =>
    `${known?.name ?? inventName(chooser, label)};${known?.email ?? inventAddress(chooser, label)}`;
  const leads = chooser.chance("leader", 0.3) ? ", Cụm trưởng" : "";
  return [
    "Họ và tên;Email;Liên minh;Vai trò;Cụm",
    `${person("reviewer")};${name};Người thẩm định;`,
    `${person("cluster-voter")};${name};Thành viên bình xét của cụm${leads};${groupOf(world, id)?.name ?? ""}`,
    `${name};;;;`,
    `${chooser.pick("title", ["", "Đ/c ", "Ông "])}${person("newcomer")};;${chooser.pick("role", ["Người thẩm định", "Ủy viên Hội đồng", "Chủ tịch"])};`,
  ];
}

function makeUnitRows(filling: Filling): string[] | undefined {
  const { chooser } = filling;
  const [unit, ...others] = ownUnits(filling);
  if (!unit) return undefined;
  const bloc = `Khối ${chooser.integer("bloc", 1, 2)}`;
  const namesake = chooser.chance("namesake", 0.3) ? others.at(-1)?.name : undefined;
  const name = namesake ?? `HTX ${inventName(chooser, "unit")}`;
  const { records } = filling.world;
  const outdated = others.flatMap((one) => {
    const ended = records
      .all("role")
      .find(({ organisationId, until }) => organisationId === one.id && until !== undefined);
    const former = records.find("person", ended?.personId);
    return former ? `${one.id};Hợp tác xã;${one.name};${one.province};${former.name};${former.email};` : [];
  });
  const officer = pickHolder(filling, "officer", unit.id);
  return [
    "Mã;Loại;Tên hợp tác xã;Tỉnh;Cán bộ lập hồ sơ;Email;Khối",
    `;Hợp tác xã;${name};${unit.province};${inventName(chooser, "officer")};${inventAddress(chooser)};${bloc}`,
    `${chooser.chance("id", 0.5) ? unit.id : ""};Hợp tác xã;${unit.name};${unit.province};${officer?.name ?? ""};${officer?.email ?? ""};${bloc}`,
    ...outdated,
  ];
}
