import { inventName } from "../forms/answers.ts";
import type { Page } from "../forms/page.ts";
import { describePerson, findPerson, unitsOf } from "../world/directory.ts";
import type { Play } from "./play.ts";

const path = "/province/old-awards";

/** The fields that a browser would send with a page's only form, after choosing one award for every wording. */
function fillPreview({ main }: Page, award: string): FormData {
  const body = new FormData();
  for (const control of main.querySelectorAll("form input[type=hidden], form button[name=seen]"))
    body.set(control.getAttribute("name") ?? "", control.getAttribute("value") ?? "");
  for (const select of main.querySelectorAll("form select")) body.set(select.getAttribute("name") ?? "", award);
  return body;
}

/** A reviewer loads an old register of her province, and then the same file again, which must add nothing. */
export async function loadOldRegister(play: Play, allianceId: string): Promise<void> {
  const { world, chooser } = play;
  const person = findPerson(world, `reviewer@${allianceId}`);
  const browser = person && (await world.browsers.signIn(person));
  const rows = unitsOf(world, allianceId)
    .slice(0, 2)
    .flatMap(({ id, name }) => [`${name};`, `${inventName(chooser, id)};Giám đốc ${name}`])
    .map((awardee) => `${awardee};BK;${world.year - 3};12/QĐ-UBND ngày 18/01/${world.year - 2}`);
  if (!browser || rows.length === 0) return;
  const file = new File([["Họ và tên;Đơn vị;Hình thức;Năm;Số QĐ", ...rows].join("\n")], "so.csv");

  const load = async (): Promise<number> => {
    let page = await browser.open(`${path}?alliance=${allianceId}`);
    const { url } = page;
    for (let step = 0; step < 3 && page.status === 200 && page.route === path; step += 1) {
      const body = fillPreview(page, "MERIT_PROVINCE");
      if (step === 0) body.set("file", file);
      page = await browser.post(url, body);
    }
    await play.settle();
    world.tell(`As ${describePerson(world, person)}, load an old register → ${page.status} ${page.path}`);
    return world.records.all("earlierAward").filter(({ listed }) => listed).length;
  };
  const [once, twice] = [await load(), await load()];
  if (twice !== once) world.fail("loading a register twice adds nothing", "rows", `${once} rows became ${twice}`);
}
