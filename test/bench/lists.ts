import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { sheetMessages } from "#functions/registry/import/sheet.messages.ts";
import { cooperativeSheetText } from "#functions/registry/import/workbook.messages.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";
import { startGroupCpuTimer } from "./support/process-group-cpu.ts";
import { processGroupMegabytes } from "./support/process-group-memory.ts";
import { spawnHost } from "./support/spawn-host.ts";
import { timeRuns } from "./support/timed.ts";

const subject = "a list of cooperatives";
/** Roughly the number of cooperatives in Vietnam. */
const rowCount = 30_000;
const samples = 20;
const administrator = "quan-tri@lien-minh.example";
/** Target CPU time: what two cores provide in a minute, leaving some for the browser. */
const targetCpuSeconds = 70;

/**
 * Measures importing and exporting a nationwide spreadsheet of cooperatives and their officers, and
 * the registry pages before and after.
 */
export const measureRegistryImport = async (): Promise<Figure[]> => {
  await using folder = await createTempFolder();
  await using host = await spawnHost(folder.path, { DEMO: "0", ADMIN_EMAIL: administrator });
  const reader = await signedInBrowser(host.url, administrator);
  const measurePages = async (when: string): Promise<Figure[]> => {
    const figures: Figure[] = [];
    for (const page of ["/registry", "/registry/organisations?province=Gia+Lai&q=mang+den+17"]) {
      const taken = await timeRuns(samples, () => reader.open(page));
      const figure = `${page.split("?")[0]} ${when}, p50`;
      figures.push({ subject, figure, value: median(taken), unit: "ms" });
    }
    return figures;
  };
  /** Measures the CPU time of the host and database, since wall time depends on other load. */
  const phase = async <Result>(figure: string, run: () => Promise<Result>) => {
    const taking = startGroupCpuTimer(host.group);
    const result = await run();
    const value = taking();
    return {
      result,
      taken: { subject, figure: `${rowCount} rows, ${figure}`, value, unit: "s" } as const,
    };
  };
  const few = await measurePages("with a few");

  const bytes = await buildWorkbook(rowCount);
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
    // Each load of the page continues the import.
    for (let title = page.title; !title.includes("Đã ghi danh sách");) ({ title } = await reader.open(page.url));
  });
  const seconds = (performance.now() - begun) / 1000;
  const sent = await phase("processor time to send out", () => reader.download("/registry/sheet.xlsx"));
  const again = await phase("processor time to check once more", () => reader.upload(form, file));
  // A second upload must find every cooperative and officer unchanged.
  if (!again.result.text.includes(sheetMessages.vi.unchanged)) throw new Error(again.result.text);
  const whole = checked.taken.value + written.taken.value;
  return [
    checked.taken,
    written.taken,
    {
      ...written.taken,
      figure: `${rowCount} rows, processor time in all`,
      value: whole,
      aim: targetCpuSeconds,
    },
    {
      ...written.taken,
      figure: `${rowCount} rows, checked and written`,
      isHeadline: true,
      value: seconds,
      aim: 60,
    },
    sent.taken,
    again.taken,
    { subject, figure: "memory afterwards", value: processGroupMegabytes(host.group), unit: "MB" },
    ...few,
    ...(await measurePages(`with ${rowCount}`)),
  ];
};

const provinces = ["Gia Lai", "Quảng Ngãi", "Đắk Lắk", "Lâm Đồng", "Khánh Hòa"];

const buildWorkbook = (count: number): Promise<Uint8Array> =>
  writeWorkbook({
    sheets: [
      {
        name: cooperativeSheetText.list,
        notes: [],
        columns: Object.values(cooperativeSheetText.heads),
        rows: Array.from({ length: count }, (_, at) => [
          null,
          "Hợp tác xã",
          `Hợp tác xã Nông nghiệp Măng Đen ${at}`,
          null,
          provinces[at % provinces.length] ?? "",
          `xã Măng Đen ${at}`,
          null,
          `Nguyễn Thị Lụa ${at % 1000}`,
          `lua-${at}@mang-den.example`,
        ]),
      },
    ],
  });
