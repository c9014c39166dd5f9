import { type BrowserPage, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { accepted, administrator, cases, submit } from "#test/rehearsal/cases.ts";
import { conflict, findLink, opposite, type Pair, readValue, reasons, type Stage } from "./play-pair.ts";

const { desk, voters } = demoUsers;
const reviewer = demoUsers.reviewerIn["Gia Lai"];
const bothVersions = { says: conflict };

const open = async ({ url }: Stage, as: string, path: string) => (await signedInBrowser(url, as)).open(path);

async function askToJoin({ host, url }: Stage, unit: string): Promise<void> {
  const email = "mo@iamonong.example";
  const browser = createBrowser(url);
  const applicant = { unit, province: "Gia Lai", name: "Ksor Mơ", position: "Giám đốc", email };
  const page = await browser.send(await browser.open("/join"), ({ fields }) => fields.has("unit"), applicant);
  const code = /\d{4}-\d{4}/u.exec((await fetchEmailsTo(url, email))[0]?.text ?? "")?.[0] ?? "";
  accepted(await browser.send(page, ({ fields }) => fields.has("code"), { code }));
  await host.settled();
}

/** Gives a unit an officer, and returns the page on which her role is handed over. */
async function appointOfficer({ url }: Stage, name: string, email: string) {
  await submit(url, administrator, "/registry/organisations/htx-nam-yang/people", { role: "officer", name, email });
  const path = "/registry/roles/htx-nam-yang/officer";
  const { html } = await (await signedInBrowser(url, administrator)).open(path);
  const from =
    new RegExp(`value="([^"]+)"(?:(?!value=).)*?${name}`, "su").exec(html.slice(html.indexOf('name="from"')))?.[1] ??
    "";
  return { path, from };
}

const pledgeAs = (position: string) => (page: BrowserPage) => ({
  titles: readValue(page, "titles"),
  "figure-0": "10",
  position,
  consent: "yes",
});

const scaleWith = (name: string) => `Tiêu chí;Đơn vị tính;Nguồn số liệu;Điểm tối đa\n${name};%;Báo cáo;100`;

const merger = {
  members: ["lien-minh-htx-cao-bang", "lien-minh-htx-lang-son"],
  lead: "lien-minh-htx-cao-bang",
  name: "Liên minh HTX tỉnh Cao Lạng",
  province: "Cao Lạng",
  from: "2023-01-01",
};

export const registryPairs: readonly Pair[] = [
  {
    name: "a confirmed request to join is refused, or gets another name",
    routes: ["/unit/{link}"],
    prepare: ({ links: { unit: path } }) => ({
      first: { path, fields: { answer: "confirmed", name: "HTX Tên Đã Sửa" } },
      late: [
        { path, fields: { answer: "refused", ...reasons[1] } },
        { path, fields: { answer: "confirmed", name: "HTX Tên Khác Hẳn" } },
      ],
    }),
  },
  {
    name: "a refused request to join is confirmed, or refused for another reason",
    routes: ["/registry/requests/{organisation}"],
    prepare: async (stage) => {
      await askToJoin(stage, "HTX Ia Mơ Nông");
      const page = {
        as: reviewer,
        path: findLink(await open(stage, reviewer, "/registry/organisations"), "/requests/"),
      };
      return {
        first: { ...page, fields: { answer: "refused", ...reasons[0] } },
        late: [
          { ...page, fields: { answer: "confirmed", name: "HTX Ia Mơ Nông" } },
          { ...page, fields: { answer: "refused", ...reasons[1] } },
        ],
      };
    },
  },
  {
    name: "an agreed proposal is refused, or withdrawn",
    routes: ["/seat/{link}", "/registry/proposals/{proposal}"],
    prepare: async (stage) => {
      const path = stage.links.seat;
      const proposal = findLink(await open(stage, administrator, "/registry/proposals"), "/proposals/h-");
      return {
        first: { path, fields: { answer: "agreed" } },
        late: [
          { path, fields: { answer: "refused" } },
          { as: administrator, path: proposal, fields: {} },
        ],
      };
    },
  },
  {
    name: "a regulation is withdrawn for another reason",
    routes: ["/registry/regulations/{regulation}"],
    prepare: async (stage) => {
      await cases["propose a regulation"]!(stage);
      const path = findLink(await open(stage, administrator, "/registry/proposals"), "/registry/regulations/h-");
      return opposite({ as: administrator, path }, ...reasons);
    },
  },
  {
    name: "a role that was handed over is ended, or handed to somebody else",
    routes: ["/registry/roles/{organisation}/{role}", "/registry/roles/{organisation}/{role}/end"],
    prepare: async (stage) => {
      const { path, from } = await appointOfficer(stage, "Siu Bàn Giao", "giao@namyang.example");
      const as = administrator;
      return {
        first: { as, path, fields: { from, name: "Siu Nhận", email: "nhan@namyang.example" } },
        late: [
          {
            as,
            path,
            fields: { from, name: "Siu Người Khác", email: "khac@namyang.example" },
            status: 422,
            says: "Chọn người bàn giao",
          },
          { as, path: `${path}/end`, fields: { from, ...reasons[1] } },
        ],
      };
    },
  },
  {
    name: "a role is ended for another reason",
    routes: ["/registry/roles/{organisation}/{role}/end"],
    prepare: async (stage) => {
      const { path, from } = await appointOfficer(stage, "Siu Thôi Việc", "thoi@namyang.example");
      return opposite({ as: administrator, path: `${path}/end` }, { from, ...reasons[0] }, { from, ...reasons[1] });
    },
  },
  {
    name: "a stand-in's new term is ended by the button of her former one, or gets other days",
    routes: ["/stand-in"],
    prepare: async ({ url }) => {
      const page = { as: reviewer, path: "/stand-in" };
      const standIn = { name: "Siu Làm Thay", email: "lamthay@gialai.example", from: "01/12/2022" };
      const named = await submit(url, reviewer, page.path, { ...standIn, until: "05/12/2022" });
      const end = readValue(named, "end");
      await submit(url, reviewer, page.path, { end });
      return {
        first: { ...page, fields: { ...standIn, until: "09/12/2022" } },
        late: [
          { ...page, fields: () => ({ end }) },
          { ...page, fields: { ...standIn, until: "07/12/2022" }, status: 422, says: "đã giữ vai trò đó" },
        ],
      };
    },
  },
  {
    name: "alliances are merged for another reason",
    routes: ["/registry/mergers/new"],
    prepare: () => {
      const [first, late] = reasons.map((reason) => ({
        as: administrator,
        path: "/registry/mergers/new",
        before: { ...merger, ...reason },
        fields: { ...reason, step: "merge" },
      }));
      return { first: first!, late: [late!] };
    },
  },
  {
    name: "a merger is cancelled for another reason",
    routes: ["/registry/mergers/{alliance}"],
    prepare: () =>
      opposite({ as: administrator, path: "/registry/mergers/lien-minh-htx-tuyen-quang-2025" }, ...reasons),
  },
  {
    name: "a sheet is saved for another reason",
    routes: ["/registry/sheet/{sheet}"],
    prepare: async ({ url }) => {
      const browser = await signedInBrowser(url, desk);
      const form = (await browser.open("/registry/sheet")).forms.find(({ multipart }) => multipart)!;
      const bytes = Buffer.from("Mã;Loại;Tên đơn vị;Tỉnh, thành phố\n;Hợp tác xã;HTX Đắk Ring;Kon Tum");
      const preview = await browser.upload(form, { fileName: "danh-sach.csv", mediaType: "text/csv", bytes });
      return opposite({ as: desk, path: preview.url }, ...reasons);
    },
  },
  {
    name: "two tabs correct a unit",
    routes: ["/registry/organisations/{organisation}"],
    prepare: () =>
      opposite(
        { as: desk, path: "/registry/organisations/htx-nam-yang" },
        { place: "xã Nam Yang", ...reasons[0] },
        { place: "xã Đắk Đoa", ...reasons[1] },
        bothVersions,
      ),
  },
  {
    name: "two tabs correct a person",
    routes: ["/registry/people/{person}"],
    prepare: () =>
      opposite(
        { as: administrator, path: "/registry/people/p-htx-nam-yang" },
        { name: "Nguyễn Thị Sửa", ...reasons[0] },
        { name: "Nguyễn Thị Khác", ...reasons[1] },
        bothVersions,
      ),
  },
  {
    name: "two tabs correct a cluster",
    routes: ["/registry/clusters/{year}/{cluster}"],
    prepare: () =>
      opposite(
        { as: desk, path: "/registry/clusters/2023/tay-nguyen" },
        { name: "Cụm Một" },
        { name: "Cụm Hai" },
        bothVersions,
      ),
  },
  {
    name: "a cluster gets two scales",
    routes: ["/registry/clusters/{year}/{cluster}/scale"],
    prepare: () => {
      const page = { as: desk, path: "/registry/clusters/2023/tay-nguyen/scale", fields: {} };
      return {
        first: { ...page, csv: scaleWith("Doanh thu") },
        late: [{ ...page, csv: scaleWith("Việc làm"), says: "Thang điểm vừa được lưu ở nơi khác" }],
      };
    },
  },
  {
    name: "last year's blocs are copied to a year that has got one",
    routes: ["/blocs"],
    prepare: async (stage) => {
      const path = findLink(await open(stage, reviewer, "/blocs?year=2023"), "/blocs/2023/new");
      return {
        first: {
          as: reviewer,
          path,
          fields: {
            name: "Khối mới lập",
            added: [1, 2, 3]
              .map((n) => `HTX Ia Băng ${n}`)
              .concat("HTX Nam Yang", "HTX vận tải Diên Hồng")
              .join("\n"),
          },
        },
        late: [{ as: reviewer, path: "/blocs?year=2023", fields: { year: "2023" } }],
      };
    },
  },
  {
    name: "a dissolved bloc is corrected",
    routes: ["/blocs/{year}/{bloc}"],
    prepare: async (stage) => {
      const path = findLink(await open(stage, reviewer, "/blocs?year=2023"), "/blocs/2023/lien-minh");
      return opposite({ as: reviewer, path }, { name: "Khối mới lập", dissolve: "yes" }, { name: "Khối đổi tên" });
    },
  },
  {
    name: "a day off gets two notices",
    routes: ["/registry/days-off"],
    prepare: () =>
      opposite(
        { as: administrator, path: "/registry/days-off" },
        { date: "03/01/2023", notice: "Thông báo 01/TB" },
        { date: "03/01/2023", notice: "Thông báo 02/TB" },
        { status: 422, says: "đã là ngày nghỉ" },
      ),
  },
  {
    name: "two tabs correct a row of the law",
    routes: ["/registry/law/{kind}/{row}"],
    prepare: async (stage) => {
      const page = await open(stage, desk, "/registry/law");
      const path = page.links.find(({ href }) => /\/law\/salary\/(?!new)/u.test(href))?.href ?? "";
      return opposite({ as: desk, path }, { dong: "3.000.000" }, { dong: "4.000.000" }, bothVersions);
    },
  },
  {
    name: "two seasons are opened under one name",
    routes: ["/registry/seasons/new"],
    prepare: () => {
      const season = { name: "Xét tặng Cờ năm 2024", year: "2024", pledge: "optional", opens: "2024-09-01" };
      const page = { as: desk, path: "/registry/seasons/new?like=co-thi-dua-2022" };
      return opposite(
        page,
        { ...season, closes: "2024-12-15" },
        { ...season, closes: "2024-12-16" },
        { status: 422, says: "Đã có đợt xét tên này" },
      );
    },
  },
  {
    name: "two tabs correct a season",
    routes: ["/registry/seasons/{season}"],
    prepare: () =>
      opposite(
        { as: desk, path: "/registry/seasons/co-thi-dua-2022" },
        { closes: "2022-12-20", ...reasons[0] },
        { closes: "2022-12-21", ...reasons[1] },
        bothVersions,
      ),
  },
  {
    name: "two tabs open a season's titles to cooperatives",
    routes: ["/registry/seasons/{season}/competence"],
    prepare: () =>
      opposite(
        { as: desk, path: "/registry/seasons/bang-khen-2022/competence" },
        (page) => ({ openToCooperatives: readValue(page, "openToCooperatives") }),
        { openToCooperatives: [] },
        bothVersions,
      ),
  },
  {
    name: "a province opens two seasons under one name",
    routes: ["/province/seasons"],
    prepare: () =>
      opposite(
        { as: reviewer, path: "/province/seasons" },
        { name: "Đợt thử", flags: "1" },
        { name: "Đợt thử", flags: "2" },
        { status: 422, says: "Đã có đợt xét tên này" },
      ),
  },
  {
    name: "two tabs correct a province's season",
    routes: ["/province/seasons/{season}"],
    prepare: () =>
      opposite(
        { as: reviewer, path: "/province/seasons/lien-minh-htx-gia-lai-dot-thu" },
        { name: "Đợt Một" },
        { name: "Đợt Hai" },
        bothVersions,
      ),
  },
  {
    name: "a removed season is corrected",
    routes: ["/province/seasons/{season}"],
    prepare: () =>
      opposite(
        { as: reviewer, path: "/province/seasons/lien-minh-htx-gia-lai-dot-thu" },
        { action: "remove", consent: "yes" },
        { name: "Đợt Ba" },
      ),
  },
  {
    name: "a unit is admitted late for another reason",
    routes: ["/campaigns/{campaign}/late"],
    prepare: ({ campaign }) => opposite({ as: desk, path: `/campaigns/${campaign}/late?q=Diên+Hồng` }, ...reasons),
  },
  {
    name: "a pledge is signed in two ways",
    routes: ["/pledge/{link}", "/campaigns/{campaign}/units/{unit}"],
    prepare: ({ campaign, links }) => {
      const late = { fields: pledgeAs("Phó Chủ tịch"), says: conflict };
      return {
        first: { path: links.pledge, fields: pledgeAs("Chủ tịch") },
        late: [
          { ...late, path: links.pledge },
          { ...late, as: voters["Kon Tum"], path: `/campaigns/${campaign}/units/lien-minh-htx-kon-tum` },
        ],
      };
    },
  },
  {
    name: "two tabs extend a campaign",
    routes: ["/campaigns/new"],
    prepare: ({ campaign }) =>
      opposite(
        { as: desk, path: `/campaigns/new?year=${campaign}` },
        { until: "20/03/2023" },
        { until: "21/03/2023" },
        bothVersions,
      ),
  },
  // Last, because it hides the other provinces.
  {
    name: "the system is given to two provinces",
    routes: ["/registry/province"],
    prepare: () =>
      opposite(
        { as: administrator, path: "/registry/province" },
        { province: "Gia Lai" },
        { province: "Kon Tum" },
        bothVersions,
      ),
  },
];
