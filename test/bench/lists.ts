import { writeWorkbook } from "../../functions/adapters/spreadsheets/write-workbook.ts";
import { sheetTexts, sheetWords } from "../../functions/registry/sheet/sheet.messages.ts";
import { signedIn } from "../../infra/local/demo/visitor.ts";
import { aFolder } from "../local/host/a-host.ts";
import type { Figure } from "./figure.ts";
import { megabytesOfGroup } from "./megabytes-of-group.ts";
import { median } from "./percentile.ts";
import { secondsOfGroup } from "./seconds-of-group.ts";
import { startedHost } from "./started-host.ts";
import { timed } from "./timed.ts";

const subject = "a list of cooperatives";
/** As many as the country has, nearly. */
const many = 30_000;
const looks = 20;
const administrator = "quan-tri@lien-minh.example";
/** Processor time that two cores have within a minute, with room for the browser. */
const secondsAim = 70;

/** The list of the whole country as a spreadsheet, each cooperative with an officer: in, out, and pages beside it. */
export const lists = async (): Promise<Figure[]> => {
  await using folder = await aFolder();
  await using host = await startedHost(folder.path, { DEMO: "0", ADMIN_EMAIL: administrator });
  const reader = await signedIn(host.url, administrator);
  const look = async (when: string): Promise<Figure[]> => {
    const figures: Figure[] = [];
    for (const page of ["/registry", "/registry/organisations?province=Gia+Lai&q=mang+den+17"]) {
      const taken = await timed(looks, () => reader.open(page));
      const figure = `${page.split("?")[0]} ${when}, p50`;
      figures.push({ subject, figure, value: median(taken), unit: "ms" });
    }
    return figures;
  };
  /** The processor time of host and database, since how long it takes depends on what else runs. */
  const phase = async <Result>(figure: string, run: () => Promise<Result>) => {
    const taking = secondsOfGroup(host.group);
    const result = await run();
    const value = taking();
    return {
      result,
      taken: { subject, figure: `${many} rows, ${figure}`, value, unit: "s" } as const,
    };
  };
  const few = await look("with a few");

  const bytes = await listOf(many);
  const [form] = (await reader.open("/registry/sheet")).forms.filter(({ multipart }) => multipart);
  if (!form) throw new Error("no form takes a list");
  const file = { fileName: "ca-nuoc.xlsx", mediaType: "application/octet-stream", bytes };
  const begun = performance.now();
  const checked = await phase("processor time to check", () => reader.upload(form, file));
  const written = await phase("processor time to write", async () => {
    const reason = "Rà soát cả nước";
    const page = await reader.send(checked.result, ({ fields }) => fields.has("reason"), {
      reason,
    });
    // The page itself writes on each time that it is opened.
    for (let title = page.title; !title.includes("Đã ghi danh sách");)
      ({ title } = await reader.open(page.url));
  });
  const seconds = (performance.now() - begun) / 1000;
  const sent = await phase("processor time to send out", () =>
    reader.download("/registry/sheet.xlsx"),
  );
  const again = await phase("processor time to check once more", () => reader.upload(form, file));
  // Each cooperative is there, with its officer.
  if (!again.result.text.includes(sheetWords.vi.unchanged)) throw new Error(again.result.text);
  const whole = checked.taken.value + written.taken.value;
  return [
    checked.taken,
    written.taken,
    {
      ...written.taken,
      figure: `${many} rows, processor time in all`,
      value: whole,
      aim: secondsAim,
    },
    { ...written.taken, figure: `${many} rows, checked and written`, value: seconds, aim: 60 },
    sent.taken,
    again.taken,
    { subject, figure: "memory afterwards", value: megabytesOfGroup(host.group), unit: "MB" },
    ...few,
    ...(await look(`with ${many}`)),
  ];
};

const provinces = ["Gia Lai", "Quảng Ngãi", "Đắk Lắk", "Lâm Đồng", "Khánh Hòa"];

const listOf = (count: number): Promise<Uint8Array> =>
  writeWorkbook({
    sheets: [
      {
        name: sheetTexts.list,
        notes: [],
        columns: Object.values(sheetTexts.heads),
        rows: Array.from({ length: count }, (_, at) => [
          null,
          "Hợp tác xã",
          `Hợp tác xã Nông nghiệp Măng Đen ${at}`,
          null,
          provinces[at % provinces.length] ?? "",
          `xã Măng Đen ${at}`,
          null,
          `Nguyễn Thị Lụa ${at}`,
          `lua-${at}@mang-den.example`,
        ]),
      },
    ],
  });
